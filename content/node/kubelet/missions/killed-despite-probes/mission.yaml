title: { en: Restarted before it is up, zh: 还没启动完就被重启 }
summary:
  en: A slow app has a generous startup probe, and is killed anyway. The bug is in Kubernetes itself.
  zh: 启动慢的应用配了宽裕的启动探针，却还是被杀掉。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [ledger, search, archive]
  failures: [3, 4]
bug: kubelet/liveness-during-startup
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ((app))
  spec:
    replicas: 1
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: app
          image: guestbook:slow
          startupProbe:
            httpGet: { port: 8080 }
            periodSeconds: 5
            failureThreshold: 24
          livenessProbe:
            httpGet: { port: 8080 }
            periodSeconds: 3
            failureThreshold: ((failures))
settle: 15s

goals:
  - text: { en: "`((app))` has a ready pod", zh: "`((app))` 有一个就绪的 Pod" }
    check: size(readyPods("app=((app))")) >= 1
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text: { en: The pod template stays as it is, zh: 不能修改 Pod 模板 }
    check: get("deploy", "((app))").spec.template.spec == initial("deploy", "((app))").spec.template.spec
    repairable: true

solution:
  - kubectl describe pod -l app=((app))
  - deploy-the-fix

review:
  edition: 3
  within: 2m
