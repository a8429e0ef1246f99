kind: try-it
title:
  en: One symptom, three causes
  zh: 同一个症状，三个根因
minutes: 4
cluster: { nodes: 1 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: cart }
  spec:
    containers:
    - { name: app, image: busybox, command: [sh, -c, "echo DATABASE_URL is not set; exit 1"] }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: report }
  spec:
    containers:
    - { name: app, image: busybox, command: [echo, report sent] }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: search }
  spec:
    terminationGracePeriodSeconds: 1
    containers:
    - name: app
      image: guestbook:slow
      livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
settle: 25s

goals:
  - text:
      en: Compare the exit codes
      zh: 比较各个退出码
    ran: get po
    output: 'Completed +0'
  - text:
      en: Find out why `cart` exits
      zh: 查出 `cart` 为什么退出
    ran: logs
    output: DATABASE_URL
  - text:
      en: Find out who stops `search`
      zh: 查出是谁停掉了 `search`
    ran: events
    output: Liveness probe failed
