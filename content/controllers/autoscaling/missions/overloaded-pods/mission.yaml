title: { en: Two pods take all the load, zh: 两个 Pod 硬扛全部流量 }
summary:
  en: The load has tripled, but the autoscaler adds no pods.
  zh: 负载涨到了三倍，自动伸缩却没有增加 Pod。
minutes: 8
difficulty: easy
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets, search]
  sidecar: [proxy, log-shipper, metrics-agent]
  sidecarRequests: "{ cpu: 50m }"
  target: ((app))
  max: 5
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ((app))
    annotations: { load.reconcile/cpu: 1500m }
  spec:
    replicas: 2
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
            requests: { cpu: 300m }
        - name: ((sidecar))
          image: ((sidecar)):1.0
          resources:
            requests: ((sidecarRequests))
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: ((app)) }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ((target)) }
    minReplicas: 2
    maxReplicas: ((max))
    metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
settle: 17s

why:
  ask:
    - why hpa/((app))
causes:
  - id: request
    label:
      en: "A container has no CPU request, so the utilization is unknown"
      zh: 有容器没有设置 CPU 请求，利用率算不出来
    evidence: 'missing request for cpu'
    sharedEvidence:
      - 'FailedGetResourceMetric'
      - '<unknown>/'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[((sidecar))].resources
    parameters: { sidecarRequests: "{ memory: 32Mi }" }
    solution:
      - kubectl describe hpa ((app))
      - kubectl set resources deployment ((app)) -c ((sidecar)) --requests=cpu=50m
  - id: target
    label:
      en: The autoscaler refers to a workload that doesn't exist
      zh: HPA 指向的工作负载不存在
    evidence:
      - 'FailedGetScale'
      - '((app))-v1\b'
    why:
      reaches: horizontalpodautoscaler/((app)) .spec.scaleTargetRef
    parameters: { target: ((app))-v1 }
    solution:
      - kubectl describe hpa ((app))
      - kubectl patch hpa ((app)) -p '{"spec":{"scaleTargetRef":{"name":"((app))"}}}'
  - id: maximum
    label:
      en: The autoscaler has reached its maximum
      zh: HPA 已经到了副本数上限
    evidence:
      - 'TooManyReplicas'
      - '[mM]ax ?[rR]eplicas\W+2\b'
      - '^((app))\s+Deployment/.*\s2\s+2\s+2\s'
    why:
      reaches: horizontalpodautoscaler/((app)) .spec.maxReplicas
    parameters: { max: 2 }
    solution:
      - kubectl describe hpa ((app))
      - kubectl patch hpa ((app)) -p '{"spec":{"maxReplicas":5}}'
    wrongFixes:
      - name: a maximum that only just reaches the goal
        run:
          - kubectl patch hpa ((app)) -p '{"spec":{"maxReplicas":4}}'
          - sleep 20
decoys:
  - en: The autoscaler's target utilization is above the current load
    zh: HPA 的目标利用率比当前的负载还高
wrongFixes:
  - name: scaling by hand
    run: [kubectl scale deployment ((app)) --replicas=4]

goals:
  - text: { en: "The autoscaler asks for at least four pods, and they are ready", zh: HPA 要求至少四个 Pod，且它们都已就绪 }
    check: >-
      size(readyPods("app=((app))")) >= 4
      && objects("hpa").exists(h, condition(h, "ScalingActive") && h.status.desiredReplicas >= 4)
rules:
  - text: { en: The autoscaler can still go down to two pods at night, zh: 夜间 HPA 仍然可以缩到两个 Pod }
    check: objects("hpa").all(h, h.spec.minReplicas <= 2)
    repairable: true

review:
  edition: 3
  allow:
    - { harm: policy, object: horizontalpodautoscaler/.*, detail: 'spec\.(m(ax|in)Replicas|scaleTargetRef\..*|metrics\..*)' }
    - { harm: deleted, object: horizontalpodautoscaler/.* }
  checks:
    - problem:
        en: The autoscaler's target is far from 70% of the CPU requests, so it will add pods too early or too late.
        zh: HPA 的目标值和“CPU 请求的 70%”相差太远，扩容会过早或过晚。
      check: >-
        objects("hpa").all(h, h.spec.metrics.all(m,
        [has(m.resource) ? m.resource.target : m.containerResource.target].all(t, has(t.averageUtilization)
        ? t.averageUtilization >= 50 && t.averageUtilization <= 85
        : quantity(t.averageValue) >= 0.15 && quantity(t.averageValue) <= 0.3)))
    - problem:
        en: The autoscaler may ask for more pods than the node can hold, or may keep only one at night.
        zh: HPA 的范围不合适：上限超过了节点能容纳的 Pod 数，或者夜里只留一个 Pod。
      check: objects("hpa").all(h, h.spec.maxReplicas <= 12 && h.spec.minReplicas == 2)
    - problem:
        en: The autoscaler's maximum is too low for this load. Each server would still use more CPU than it requests.
        zh: HPA 的副本上限不足以应付当前负载，即使扩到上限，每个 server 容器的 CPU 用量仍会超过请求量。
      check: >-
        objects("hpa").all(h, get("deploy", "((app))").spec.template.spec.containers.all(c,
        c.name != "server" || double(h.spec.maxReplicas) * quantity(c.resources.requests.cpu) >= 1.5))
    - problem:
        en: The annotation that simulates the customers was changed.
        zh: 模拟顾客负载的注解被改动了。
      check: get("deploy", "((app))").metadata.annotations["load.reconcile/cpu"] == "1500m"
  within: 2m
