title: { en: Orders stopped overnight, zh: 订单一夜之间停了 }
summary:
  en: Nobody has forbidden anything, but the shop can no longer reach its backend.
  zh: 没有人禁止过任何连接，商店却再也访问不到后端。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  client: [shop, storefront, kiosk]
  backend: [orders, cart, invoices]
  port: { from: 8081, to: 8099 }
  ingress: "{ from: [{ podSelector: { matchLabels: { app: ((client)) } } }], ports: [{ port: ((port)) }] }, { from: [{ podSelector: { matchLabels: { app: monitor } } }], ports: [{ port: 9100 }] }"
manifests: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: ((backend)) }
  spec:
    podSelector: { matchLabels: { app: ((backend)) } }
    ingress: [((ingress))]
setup:
  - kubectl create deployment ((backend)) --image=((backend)):1.0 --port=((port))
  - kubectl create service clusterip ((backend)) --tcp=80:((port)) --tcp=9100
  - kubectl create deployment ((client)) --image=((client)):1.0
  - kubectl create deployment monitor --image=monitor:1.0
settle: 5s

why:
  ask:
    - sleep 5
    - why request ((backend)) ((client))
causes:
  - id: only-monitor
    why:
      reaches: networkpolicy/((backend)) .spec.ingress
    parameters:
      ingress: "{ from: [{ podSelector: { matchLabels: { app: monitor } } }], ports: [{ port: 9100 }] }"
    solution:
      - kubectl exec deployment/((client)) -- curl -m 2 ((backend))
      - kubectl describe networkpolicy ((backend))
      - kubectl patch networkpolicy ((backend)) --type=json -p '[{"op":"add","path":"/spec/ingress/-","value":{"from":[{"podSelector":{"matchLabels":{"app":"((client))"}}}],"ports":[{"port":((port))}]}}]'
    wrongFixes:
      - name: deleting the policy
        run: [kubectl delete networkpolicy ((backend))]
  - id: no-dns
    why:
      reaches: networkpolicy/((client)) .spec.egress
    manifests: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: ((client)) }
      spec:
        podSelector: { matchLabels: { app: ((client)) } }
        policyTypes: [Egress]
        egress:
        - to: [{ podSelector: { matchLabels: { app: ((backend)) } } }]
          ports: [{ port: ((port)) }]
    solution:
      - kubectl exec deployment/((client)) -- curl -m 2 ((backend))
      - kubectl describe networkpolicy ((client))
      - kubectl patch networkpolicy ((client)) --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}],"ports":[{"protocol":"UDP","port":53},{"protocol":"TCP","port":53}]}}]'
    wrongFixes:
      - name: allowing all egress
        run:
          - kubectl patch networkpolicy ((client)) --type=merge -p '{"spec":{"egress":[{}]}}'
  - id: pinned-address
    why:
      reaches: networkpolicy/((backend)) .spec.ingress
    setup:
      - kubectl rollout status deployment/((client))
      - >-
        kubectl patch networkpolicy ((backend)) --type=json
        -p '[{"op":"replace","path":"/spec/ingress/0/from/0","value":{"ipBlock":{"cidr":"'$(kubectl get pods -l app=((client)) -o jsonpath='{.items[0].status.podIP}')'/32"}}}]'
      - kubectl delete pods -l app=((client))
    solution:
      - kubectl get pods -o wide
      - ssh n1 nft list ruleset
      - kubectl patch networkpolicy ((backend)) --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0","value":{"podSelector":{"matchLabels":{"app":"((client))"}}}}]'
    wrongFixes:
      - name: writing the new pod's address into the policy
        run:
          - >-
            kubectl patch networkpolicy ((backend)) --type=json
            -p '[{"op":"replace","path":"/spec/ingress/0/from/0/ipBlock/cidr","value":"'$(kubectl get pods -l app=((client)) -o jsonpath='{.items[0].status.podIP}')'/32"}]'
expectedErrors: [timed out, Could not resolve, exit code]

traffic:
  orders: { url: ((backend)), from: app=((client)) }
  metrics: { url: "((backend)):9100", from: app=monitor }
goals:
  - text: { en: "Five requests in a row from `((client))` succeed", zh: "`((client))` 连续五次请求成功" }
    check: traffic.orders.ok >= 5
  - text: { en: "`monitor` still gets its metrics", zh: "`monitor` 仍然能获取指标" }
    check: traffic.metrics.ok >= 3

review:
  edition: 3
  allow:
    - { harm: network, object: pod/((backend)), detail: from default/((client)) TCP/((port)) }
    - { harm: network, object: pod/((client)), detail: "to .* (UDP|TCP)/53", causes: [no-dns] }
  checks:
    - problem:
        en: A policy still trusts an IP address. Whichever pod gets that address next inherits the access.
        zh: 策略仍然信任某个 IP 地址。下一个拿到该地址的 Pod 会继承这份权限。
      check: >-
        objects("netpol").all(n, n.spec.?ingress.orValue([]).all(r,
        r.?from.orValue([]).all(p, !has(p.ipBlock))))
