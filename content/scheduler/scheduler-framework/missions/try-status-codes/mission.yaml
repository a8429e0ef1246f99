kind: try-it
title:
  en: Two ways to say no
  zh: 两种不同的拒绝
minutes: 3
cluster: { nodes: 1 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: busy }
  spec:
    containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 3 } } }]
files:
  large.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: large }
    spec:
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 2 } } }]
  huge.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: huge }
    spec:
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 8 } } }]
settle: 3s

goals:
  - text:
      en: See the scheduler look for victims
      zh: 看到调度器寻找牺牲者
    ran: events
    output: No preemption victims found
  - text:
      en: See the scheduler skip the search
      zh: 看到调度器跳过这次寻找
    ran: events
    output: Preemption is not helpful
