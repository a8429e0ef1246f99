kind: try-it
title:
  en: See the request behind a command
  zh: 看看命令背后的请求
minutes: 2
cluster: { nodes: 1 }
setup:
  - kubectl create deployment web --image=web:1
settle: 3s

goals:
  - text:
      en: See a selector in the query
      zh: 在查询参数里看到选择器
    ran: '-v'
    output: labelSelector
  - text:
      en: See a path without a namespace
      zh: 看到不带命名空间的路径
    ran: '-v'
    output: /api/v1/nodes
  - text:
      en: See the path of a subresource
      zh: 看到子资源的路径
    ran: '-v'
    output: /deployments/web/scale
