title: { en: The wrong pod makes room, zh: 让位的 Pod 不对 }
summary:
  en: An urgent job keeps displacing the service instead of the filler beside it. The bug is in Kubernetes itself.
  zh: 紧急任务一来，被挤走的总是线上服务，而不是旁边的填充任务。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [checkout, payments, login]
  filler: [thumbnails, crawler, reindex]
bug: preemption/least-important-first
manifests: |
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: filler }
  value: 10
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: serving }
  value: 1000
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: urgent }
  value: 2000
  ---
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
        priorityClassName: serving
        containers:
        - name: app
          image: guestbook:1.0
          readinessProbe:
            httpGet: { port: 8080 }
            periodSeconds: 1
          resources:
            requests: { cpu: 1500m }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ((filler))
  spec:
    replicas: 1
    selector:
      matchLabels: { app: ((filler)) }
    template:
      metadata:
        labels: { app: ((filler)) }
      spec:
        priorityClassName: filler
        containers:
        - name: app
          image: cruncher:1
          resources:
            requests: { cpu: 1500m }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: settlement
  spec:
    replicas: 0
    selector:
      matchLabels: { app: settlement }
    template:
      metadata:
        labels: { app: settlement }
      spec:
        priorityClassName: urgent
        containers:
        - name: app
          image: cruncher:1
          resources:
            requests: { cpu: 2 }
setup:
  - kubectl expose deployment ((app)) --port=80 --target-port=8080
settle: 6s

traffic:
  visitors: { url: ((app)) }
  settlement:
    command: >-
      kubectl scale deployment settlement --replicas=1; sleep 7;
      kubectl get deployment settlement; kubectl scale deployment settlement --replicas=0
    expect: " 1/1 "
    every: 7s
goals:
  - text:
      en: "`settlement` runs twice, and `((app))` answers for 30 seconds in a row"
      zh: "`settlement` 运行两次，`((app))` 连续 30 秒正常响应"
    check: traffic.settlement.ok >= 2 && traffic.visitors.ok >= 30
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text: { en: "`((filler))` keeps its replica and its requests", zh: "不能修改 `((filler))` 的副本数和资源请求" }
    check: get("deploy", "((filler))").spec == initial("deploy", "((filler))").spec
    repairable: true

solution:
  - sleep 5
  - kubectl get priorityclasses
  - kubectl events | grep -i preempted
  - deploy-the-fix

review: { edition: 3 }
