kind: try-it
title:
  en: Follow a pod through the queue
  zh: 跟着一个 Pod 走过调度队列
minutes: 3
cluster: { nodes: 1 }
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      schedulingGates: [{ name: example.com/quota }]
      nodeSelector: { disk: ssd }
      containers: [{ name: web, image: "web:1" }]

goals:
  - text:
      en: See a gated pod
      zh: 看到被门控的 Pod
    ran: get po
    output: SchedulingGated
  - text:
      en: See its first attempt fail
      zh: 看到第一次调度失败
    ran: events
    output: FailedScheduling
  - text:
      en: See an event get it scheduled
      zh: 看到一个事件让它调度成功
    ran: events
    output: Successfully assigned
