kind: try-it
title:
  en: Resume a watch, then get a 410
  zh: 续接 watch，再遇到 410
minutes: 4
cluster: { nodes: 1 }
setup:
  - kubectl create configmap start
expectedErrors: [too old resource version]

goals:
  - text:
      en: Receive the changes that you missed
      zh: 收到错过的变化
    ran: watch=
    output: 'ADDED[^]*DELETED'
  - text:
      en: Get a 410 for the same version
      zh: 用同一个版本得到 410
    ran: watch=
    output: too old resource version
