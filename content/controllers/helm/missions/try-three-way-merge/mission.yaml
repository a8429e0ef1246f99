kind: try-it
title:
  en: Which edits survive?
  zh: 哪些改动能留下来？
minutes: 3
cluster: { nodes: 1 }
files:
  v1.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 1
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
          - name: shop
            image: shop:1
            env: [{ name: REGION, value: eu }, { name: DEBUG, value: "1" }]
  v2.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 1
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
          - name: shop
            image: shop:2
            env: [{ name: REGION, value: eu }]
setup:
  - kubectl apply -f v1.yaml
settle: 2s

goals:
  - text:
      en: Edit the live Deployment
      zh: 手动修改线上的 Deployment
    check: 'get("deploy", "shop").spec.replicas > 1'
  - text:
      en: See the result of the merge
      zh: 看到合并的结果
    ran: get deploy
    output: 'shop:2'
