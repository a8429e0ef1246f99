kind: try-it
title:
  en: Flood one priority level
  zh: 用大量请求冲击一个优先级
minutes: 3
cluster: { nodes: 1 }
expectedErrors: [Unable to connect]

goals:
  - text:
      en: Get a response next to one noisy client
      zh: 在一个客户端狂发请求时得到响应
    ran: '--as=system:serviceaccount'
    output: ' 200 in'
  - text:
      en: Get a response at another priority level
      zh: 在另一个优先级得到响应
    ran: '--as=alice'
    output: ' 200 in'
