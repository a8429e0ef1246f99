kind: try-it
title:
  en: Give alice one namespace
  zh: 把一个命名空间交给 alice
minutes: 3
cluster: { nodes: 1 }
setup:
  - kubectl create namespace shop
  - kubectl run web --image=web:1 -n shop
settle: 3s
expectedErrors: [Forbidden]

goals:
  - text:
      en: See alice refused
      zh: 看到 alice 被拒绝
    ran: '--as'
    output: Forbidden
  - text:
      en: List the pods in `shop` as alice
      zh: 以 alice 的身份列出 `shop` 里的 Pod
    ran: '--as'
    output: '^web'
  - text:
      en: See where the binding ends
      zh: 看到绑定的边界
    ran: '--as'
    output: Forbidden
