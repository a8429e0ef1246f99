kind: try-it
title:
  en: Read a node's rules, and cut the node off
  zh: 查看节点的规则，再断开这个节点
minutes: 3
cluster: { nodes: 2 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: db, labels: { app: db } }
  spec: { nodeName: n1, containers: [{ name: db, image: db }] }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: api, labels: { app: api } }
  spec: { nodeName: n2, containers: [{ name: api, image: api }] }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: blog, labels: { app: blog } }
  spec: { nodeName: n2, containers: [{ name: blog, image: blog }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: db }
  spec: { selector: { app: db }, ports: [{ port: 5432 }] }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: db }
  spec:
    podSelector: { matchLabels: { app: db } }
    ingress:
    - from: [{ podSelector: { matchLabels: { app: api } } }]
      ports: [{ port: 5432 }]
settle: 5s
expectedErrors: [timed out, exit code 28]

goals:
  - text:
      en: See a label add an address to a rule
      zh: 看到标签让规则里多了一个地址
    ran: nft
    output: 'saddr \{ [\d.]+, [\d.]+ \}'
  - text:
      en: See a stale rule let `blog` in
      zh: 看到过时的规则放行了 `blog`
    ran: fault cut
    output: Hello from db
  - text:
      en: See the rule catch up
      zh: 看到规则跟上了变化
    ran: exec
    output: timed out
