title: { en: "The load is gone, the pods stay", zh: 负载没了，Pod 还在 }
summary:
  en: An autoscaled Deployment stays at its peak size with no load. The bug is in Kubernetes itself.
  zh: 负载已经归零，自动伸缩的 Deployment 却停在峰值。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets]
  peak: [3, 4, 5]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ((app))
  spec:
    replicas: ((peak))
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: app
          image: web
          resources:
            requests: { cpu: 100m }
setup:
  - kubectl annotate deployment ((app)) load.reconcile/cpu=0
  - sleep 20
  - |
    echo 'apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: ((app))
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ((app)) }
      maxReplicas: 6
      behavior:
        scaleDown: { stabilizationWindowSeconds: 20 }' | kubectl apply -f -
settle: 35s

causes:
  - id: window
    bug: hpa/remembers-results
  - id: idle
    bug: hpa/idle-is-missing

goals:
  - text: { en: "The autoscaler shrinks `((app))` to one pod", zh: "自动伸缩器把 `((app))` 缩到一个 Pod" }
    check: size(pods("app=((app))")) == 1 && get("hpa", "((app))").status.?lastScaleTime.hasValue()
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text: { en: The autoscaler's settings stay as they are, zh: 不能修改自动伸缩器的配置 }
    check: get("hpa", "((app))").spec == initial("hpa", "((app))").spec
    repairable: true
  - text: { en: No pod is replaced, zh: 不能重建 Pod }
    check: pods("app=((app))").all(p, initial("pod", p.metadata.name).metadata.uid == p.metadata.uid)

solution:
  - kubectl top pods
  - kubectl describe hpa ((app))
  - deploy-the-fix
wrongFixes:
  - name: scaling by hand
    run: [kubectl scale deployment ((app)) --replicas=1]

review: { edition: 3 }
