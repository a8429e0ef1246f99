kind: try-it
title:
  en: Stop kube-proxy
  zh: 停掉 kube-proxy
minutes: 3
cluster: { nodes: 1 }
setup:
  - kubectl create deployment web --image=web:1
  - kubectl expose deployment web --port=80
settle: 5s

goals:
  - text:
      en: Reach the Service without kube-proxy
      zh: 在没有 kube-proxy 时访问 Service
    ran: curl
    output: web-
    check: 'fault("stop", "kube-proxy-n1")'
  - text:
      en: Get responses from different pods
      zh: 收到不同 Pod 的响应
    ran: curl
    output: '(web-\w+-\w+)\b[^]*(?!\1)web-\w+-\w+'
