kind: try-it
title:
  en: Check a node that has no Docker
  zh: 检查一个没有 Docker 的节点
minutes: 2
cluster: { nodes: 1 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: monitor }
  spec:
    containers:
    - name: agent
      image: monitor:1
      volumeMounts: [{ name: socket, mountPath: /var/run/docker.sock }]
    volumes:
    - { name: socket, hostPath: { path: /var/run/docker.sock } }
setup:
  - kubectl run web --image=web:1
settle: 4s

goals:
  - text:
      en: Find the pod that needs Docker
      zh: 找出依赖 Docker 的 Pod
    ran: get po
    output: 'docker\.sock'
  - text:
      en: List the containers through the CRI
      zh: 通过 CRI 列出容器
    ran: crictl ps
    output: web
