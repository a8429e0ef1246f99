title: { en: Requests time out between two teams, zh: 跨团队的请求全部超时 }
summary:
  en: Both services are healthy, but one can no longer reach the other.
  zh: 两个服务都很健康，其中一个却再也访问不到另一个。
minutes: 12
difficulty: medium
cluster: { nodes: 1 }

parameters:
  client: [checkout, storefront, mobile-api]
  team: [payments, ledger, accounts]
  peer: "{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }, podSelector: { matchLabels: { app: ((client)) } } }"
  port: 8080
  allowedNamespace: ((team))
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: ((team)) }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: api, namespace: ((team)) }
  spec:
    podSelector: {}
    ingress:
    - from: [((peer))]
      ports: [{ port: ((port)) }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: ((client)) }
  spec:
    podSelector:
      matchLabels: { app: ((client)) }
    policyTypes: [Egress]
    egress:
    - to:
      - namespaceSelector:
          matchLabels: { kubernetes.io/metadata.name: ((allowedNamespace)) }
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
setup:
  - kubectl create deployment api -n ((team)) --image=guestbook:1.0 --port=8080
  - kubectl expose deployment api -n ((team)) --port=80 --target-port=8080
  - kubectl create deployment ((client)) --image=((client)):1.0
  - kubectl create deployment blog --image=blog:1.0
settle: 6s

why:
  ask:
    - sleep 5
    - why request api ((client))
causes:
  - id: service-port
    why:
      reaches: networkpolicy/api .spec.ingress
    parameters: { port: 80 }
    solution:
      - kubectl exec deployment/((client)) -- curl -m 2 api.((team))
      - kubectl describe networkpolicy api -n ((team))
      - kubectl describe service api -n ((team))
      - kubectl patch networkpolicy api -n ((team)) --type=json -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":8080}]'
    wrongFixes:
      - name: letting everybody in
        run:
          - kubectl patch networkpolicy api -n ((team)) --type=merge -p '{"spec":{"ingress":[{}]}}'
  - id: own-namespace
    why:
      reaches: networkpolicy/api .spec.ingress
    parameters:
      peer: "{ podSelector: { matchLabels: { app: ((client)) } } }"
    solution:
      - kubectl describe networkpolicy api -n ((team))
      - kubectl patch networkpolicy api -n ((team)) --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{"matchLabels":{"kubernetes.io/metadata.name":"default"}}}]'
    wrongFixes:
      - name: adding the namespace as a second peer
        run:
          - kubectl patch networkpolicy api -n ((team)) --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"default"}}}}]'
  - id: egress
    why:
      reaches: networkpolicy/((client)) .spec.egress
    parameters: { allowedNamespace: ((team))-staging }
    solution:
      - kubectl get networkpolicies -A
      - kubectl describe networkpolicy ((client))
      - kubectl patch networkpolicy ((client)) --type=json -p '[{"op":"replace","path":"/spec/egress/0/to/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"((team))"}}]'
expectedErrors: [timed out, exit code 28]

traffic:
  orders: { url: api.((team)), from: app=((client)) }
  blog: { url: api.((team)), from: app=blog }
goals:
  - text: { en: "Five requests in a row from `((client))` succeed", zh: "`((client))` 连续五次请求成功" }
    check: traffic.orders.ok >= 5
  - text: { en: "`blog` still can't reach the API", zh: "`blog` 仍然访问不到该 API" }
    check: traffic.blog.failed >= 1
    for: 10s
rules:
  - text: { en: Don't delete any security policy, zh: 不能删除任何安全策略 }
    check: found("netpol", "((team))/api") && found("netpol", "((client))")
    repairable: true

review:
  edition: 3
  allow:
    - { harm: network, object: pod/((client)), detail: to ((team))/.* }
    - { harm: network, object: pod/((team))/api, detail: from default/((client)) TCP/8080 }
    - { harm: labels, object: namespace/.* }
