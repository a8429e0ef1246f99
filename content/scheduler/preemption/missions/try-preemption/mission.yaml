kind: try-it
title:
  en: Which pod is preempted?
  zh: 哪个 Pod 会被抢占？
minutes: 3
cluster: { nodes: 1 }
files:
  running.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: api }
    spec:
      priorityClassName: high
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 1 } } }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: report }
    spec:
      priorityClassName: medium
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 2 } } }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: cleanup }
    spec:
      priorityClassName: low
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 1 } } }]
  checkout.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: checkout }
    spec:
      priorityClassName: urgent
      containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 2 } } }]
setup:
  - kubectl create priorityclass low --value=10
  - kubectl create priorityclass medium --value=20
  - kubectl create priorityclass high --value=30
  - kubectl create priorityclass urgent --value=100
  - sleep 1s
  - kubectl apply -f running.yaml
settle: 4s

goals:
  - text:
      en: Get `checkout` running
      zh: 让 `checkout` 运行起来
    check: 'get("pod", "checkout").status.phase == "Running"'
  - text:
      en: Find the victim
      zh: 找出牺牲者
    ran: events
    output: Preempted
