title: { en: Replicas come and go, zh: 副本数忽上忽下 }
summary:
  en: The service scales up, loses its new pods, and scales up again.
  zh: 服务刚扩容，新 Pod 就被删掉，接着又再次扩容。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets, search]
  replicasField: "revisionHistoryLimit: 5"
  window: 300
  lull: 200m
  source: kubectl get configmap repository -o jsonpath='{.data.manifest}'
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: repository }
  data:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ((app))
      spec:
        ((replicasField))
        selector:
          matchLabels: { app: ((app)) }
        template:
          metadata:
            labels: { app: ((app)) }
          spec:
            containers:
            - name: server
              image: web:1.0
              resources:
                requests: { cpu: 200m }
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: ((app)) }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ((app)) }
    minReplicas: 2
    maxReplicas: 4
    metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 50 }
    behavior:
      scaleDown: { stabilizationWindowSeconds: ((window)) }
setup:
  - ((source)) | kubectl apply -f -
  - kubectl annotate deployment ((app)) load.reconcile/cpu=600m
settle: 32s

why:
  ask:
    - sleep 60
    - why deployment/((app)) .spec.replicas
causes:
  - id: manifest
    why:
      reaches: deployment/((app)) .spec.replicas
    parameters: { replicasField: "replicas: 2", lull: 500m }
    solution:
      - sleep 20
      - kubectl events --for=deployment/((app))
      - kubectl describe hpa ((app))
      - ((source))
      - ((source)) | grep -v replicas > manifest
      - kubectl create configmap repository --from-file=manifest --dry-run=client -o yaml | kubectl apply -f -
  - id: window
    why:
      reaches: horizontalpodautoscaler/((app)) .spec.behavior
    parameters: { window: 0 }
    solution:
      - sleep 20
      - kubectl events --for=deployment/((app))
      - kubectl describe hpa ((app))
      - kubectl patch hpa ((app)) -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":300}}}}'
wrongFixes:
  - name: scaling by hand
    run: [kubectl scale deployment ((app)) --replicas=4]

traffic:
  pipeline: { command: ((source)) | kubectl apply -f -, every: 25s }
  customers:
    command: >-
      kubectl annotate --overwrite deployment ((app)) load.reconcile/cpu=((lull)) && sleep 16
      && kubectl annotate --overwrite deployment ((app)) load.reconcile/cpu=600m
    every: 16s
goals:
  - text: { en: "With the autoscaler in charge, four pods stay ready for 45 seconds", zh: 由 HPA 决定副本数，四个 Pod 持续就绪 45 秒 }
    check: >-
      size(readyPods("app=((app))")) >= 4 && traffic.pipeline.ok >= 1
      && !get("deploy", "((app))").metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"].contains('"replicas"')
    for: 45s
rules:
  - text: { en: "The autoscaler stays, and can still go down to two pods at night", zh: 保留 HPA，且夜间仍然可以缩到两个 Pod }
    check: get("hpa", "((app))").spec.minReplicas <= 2
    repairable: true

review:
  edition: 3
  allow:
    - { harm: data, object: configmap/repository }
    - { harm: policy, detail: 'spec\.behavior\.scaleDown\..*|spec\.maxReplicas' }
  checks:
    - problem:
        en: The autoscaler would now need hours to scale down at night, or would never do it.
        zh: 现在 HPA 夜里要花几个小时才能缩容，甚至根本不会缩容。
      check: >-
        [get("hpa", "((app))").spec.behavior.scaleDown].all(down, down.?selectPolicy.orValue("") != "Disabled"
        && down.?stabilizationWindowSeconds.orValue(300) <= 1800)
    - problem:
        en: The pipeline no longer applies the Deployment, so no later change will reach it.
        zh: 流水线不再应用这个 Deployment，以后的改动都到不了它那里。
      check: >-
        [get("cm", "repository").data.manifest].all(text,
        text.contains("Deployment") && text.contains("((app))") && text.contains("web:1.0"))
    - problem:
        en: The autoscaler may ask for more pods than the node can hold.
        zh: HPA 可能要求节点容纳不下的 Pod 数量。
      check: >-
        get("hpa", "((app))").spec.maxReplicas <= 20
