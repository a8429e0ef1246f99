kind: try-it
title:
  en: Pod addresses on two nodes
  zh: 两个节点上的 Pod 地址
minutes: 3
cluster: { nodes: 2 }
files:
  pods.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      nodeName: n1
      containers: [{ name: web, image: "web:1" }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: db }
    spec:
      nodeName: n2
      containers: [{ name: db, image: "db:1" }]
setup:
  - kubectl apply -f pods.yaml
settle: 4s

goals:
  - text:
      en: Reach `db` from the other node
      zh: 从另一个节点访问 `db`
    ran: exec
    output: n2
  - text:
      en: See a new pod get a new address
      zh: 看到新 Pod 得到新地址
    ran: get po
    output: '^db .*\.3 '
