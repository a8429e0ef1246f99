kind: try-it
title:
  en: Roll out a broken version
  zh: 发布一个有问题的版本
minutes: 3
cluster: { nodes: 1 }
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    replicas: 4
    progressDeadlineSeconds: 20
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec:
        containers:
        - name: web
          image: guestbook:1.0
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
settle: 8s
expectedErrors: [progress deadline]

goals:
  - text:
      en: See the rollout miss its deadline
      zh: 看到发布超过期限
    ran: rollout status
    output: progress deadline
  - text:
      en: Get four ready pods back
      zh: 恢复四个就绪的 Pod
    ran: 'get (rs|replicaset)'
    output: ' 4 +4 +4 '
