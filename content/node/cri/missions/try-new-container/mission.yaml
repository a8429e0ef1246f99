kind: try-it
title:
  en: A new container in the same sandbox
  zh: 同一个沙箱里的新容器
minutes: 3
cluster: { nodes: 1 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    containers:
    - name: web
      image: web:1
      volumeMounts: [{ name: data, mountPath: /data }]
    volumes: [{ name: data, emptyDir: {} }]
settle: 4s
expectedErrors: [exit code 1]

goals:
  - text:
      en: Have the container replaced
      zh: 让容器被替换
    check: 'restarts(get("pod", "web")) > 0'
  - text:
      en: See which file is gone
      zh: 看看哪个文件不见了
    ran: exec
    output: No such file
