title: { en: The new Gateway answers 404, zh: 新的 Gateway 返回 404 }
summary:
  en: A site works through its old Ingress. Through the Gateway that replaces it tonight, its pages are not found.
  zh: 网站通过旧的 Ingress 访问一切正常。换成今晚就要接班的 Gateway，页面却找不到了。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [shop, tickets, library, recipes]
  zone: [public, outer, internet]
  parent: "{ namespace: infra, name: edge }"
  pathType: PathPrefix
setup:
  - kubectl apply -f gateway-crds.yaml
  - kubectl create namespace infra && kubectl create namespace sandbox
  - kubectl create deployment ((app)) --image=nginx && kubectl expose deployment ((app)) --port=80
  - kubectl create ingress ((app)) --rule='((app)).example/*=((app)):80'
  - sleep 2s
  - kubectl apply -f gateway-controller.yaml
  - |
    echo 'apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { namespace: infra, name: edge }
    spec:
      gatewayClassName: reconcile
      listeners:
      - name: http
        protocol: HTTP
        port: 80
        hostname: "*.example"
        allowedRoutes:
          namespaces: { from: Selector, selector: { matchLabels: { exposure: ((zone)) } } }
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: ((app)) }
    spec:
      parentRefs: [((parent))]
      hostnames: [((app)).example]
      rules:
      - matches: [{ path: { type: ((pathType)), value: / } }]
        backendRefs: [{ name: ((app)), port: 80 }]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { namespace: sandbox, name: experiment }
    spec:
      parentRefs: [{ namespace: infra, name: edge }]
      hostnames: [((app)).example]
      rules:
      - matches: [{ path: { value: /login } }]
        backendRefs: [{ name: prototype, port: 80 }]' | kubectl apply -f -
settle: 15s

why:
  ask:
    - "curl -H 'Host: ((app)).example' 198.51.100.100/cart"
    - why request 198.51.100.100
causes:
  - id: namespace-label
    why: { reaches: namespace/default .metadata.labels }
    setup:
      - kubectl label namespace default exposure=internal
    solution:
      - kubectl describe httproute ((app))
      - kubectl get gateway edge -n infra -o jsonpath={.spec.listeners}
      - kubectl label namespace default exposure=((zone)) --overwrite
    wrongFixes:
      - name: labeling the route instead of its namespace
        run: [kubectl label httproute ((app)) exposure=((zone))]
      - name: admitting all namespaces, which gives /login to the sandbox
        run:
          - >-
            kubectl patch gateway edge -n infra --type=json
            -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces","value":{"from":"All"}}]'
  - id: parent-namespace
    why: { reaches: httproute/((app)) .spec.parentRefs }
    parameters: { parent: "{ name: edge }" }
    setup:
      - kubectl label namespace default exposure=((zone))
    solution:
      - kubectl get httproute ((app)) -o yaml
      - kubectl patch httproute ((app)) --type=merge -p '{"spec":{"parentRefs":[{"namespace":"infra","name":"edge"}]}}'
  - id: exact-path
    why: { reaches: httproute/((app)) .spec.rules }
    parameters: { pathType: Exact }
    setup:
      - kubectl label namespace default exposure=((zone))
    solution:
      - kubectl get httproute ((app)) -o yaml
      - >-
        kubectl patch httproute ((app)) --type=json
        -p '[{"op":"replace","path":"/spec/rules/0/matches/0/path/type","value":"PathPrefix"}]'
    wrongFixes:
      - name: listing the two pages that are being watched
        run:
          - >-
            kubectl patch httproute ((app)) --type=json
            -p '[{"op":"replace","path":"/spec/rules/0/matches","value":[{"path":{"value":"/cart"}},{"path":{"value":"/login"}}]}]'
      - name: matching every host
        run:
          - kubectl patch httproute ((app)) --type=json -p '[{"op":"replace","path":"/spec/rules/0/matches/0/path/type","value":"PathPrefix"},{"op":"remove","path":"/spec/hostnames"}]'

traffic:
  cart: { url: 198.51.100.100/cart, host: ((app)).example, expect: Hello from ((app)) }
  login: { url: 198.51.100.100/login, host: ((app)).example, expect: Hello from ((app)) }
goals:
  - text: { en: The Gateway serves /cart and /login, zh: 通过 Gateway 能访问 /cart 和 /login }
    check: traffic.cart.ok >= 3 && traffic.login.ok >= 3

review:
  edition: 3
  allow:
    - { harm: labels, object: namespace/default, detail: exposure, causes: [namespace-label] }
  checks:
    - problem:
        en: The Gateway has changed. It belongs to the platform team, and other teams rely on it.
        zh: Gateway 被改动了。它归平台团队管，其他团队也依赖它。
      check: get("gateway", "infra/edge").spec == initial("gateway", "infra/edge").spec
  tomorrow:
    - text: { en: Visitors open other pages, zh: 访客打开其他页面 }
      run:
        - "curl -sSf -H 'Host: ((app)).example' 198.51.100.100/ | grep Hello"
        - "curl -sSf -H 'Host: ((app)).example' 198.51.100.100/help/returns | grep Hello"
    - text: { en: The Ingress must still work until the switch, zh: 切换之前，Ingress 必须仍然可用 }
      run: [curl -sSf ((app)).example/cart | grep Hello]
