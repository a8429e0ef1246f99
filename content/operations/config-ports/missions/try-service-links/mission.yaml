kind: try-it
title:
  en: A variable that nobody set
  zh: 没人设置过的环境变量
minutes: 2
cluster: { nodes: 1 }
setup:
  - kubectl create deployment chat --image=chat:1
settle: 4s

goals:
  - text:
      en: Create a Service named `api`
      zh: 创建名为 `api` 的 Service
    check: 'found("service", "api")'
  - text:
      en: Find `API_PORT` in the container
      zh: 在容器里找到 `API_PORT`
    ran: exec
    output: '^API_PORT=tcp:'
