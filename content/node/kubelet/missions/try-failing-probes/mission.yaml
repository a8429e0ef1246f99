kind: try-it
title:
  en: Make two probes fail
  zh: 让两种探针失败
minutes: 3
cluster: { nodes: 1 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    terminationGracePeriodSeconds: 1
    containers:
    - name: web
      image: busybox:1.37
      command: [sh, -c, "touch /tmp/ready /tmp/alive; sleep 86400"]
      readinessProbe: { exec: { command: [cat, /tmp/ready] }, periodSeconds: 2 }
      livenessProbe: { exec: { command: [cat, /tmp/alive] }, periodSeconds: 2 }
settle: 5s

goals:
  - text:
      en: See a pod that runs but isn't ready
      zh: 看到正在运行却未就绪的 Pod
    ran: get po
    output: '0/1 +Running +0'
  - text:
      en: See the container restarted
      zh: 看到容器被重启
    ran: get po
    output: 'Running +1'
  - text:
      en: Find the reason in the events
      zh: 在事件里找到原因
    ran: events
    output: Liveness probe failed
