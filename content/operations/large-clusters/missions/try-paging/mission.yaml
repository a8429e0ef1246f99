kind: try-it
title:
  en: Read a list in pages
  zh: 分页读取列表
minutes: 2
cluster: { nodes: 1 }

goals:
  - text:
      en: Get a `continue` token
      zh: 拿到 `continue` 令牌
    ran: limit=
    output: '"continue"'
  - text:
      en: See the server ignore `limit`
      zh: 看到服务端忽略 `limit`
    ran: resourceVersion=0
    output: kube-system
