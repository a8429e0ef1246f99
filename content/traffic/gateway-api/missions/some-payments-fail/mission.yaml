title: { en: One payment in four fails, zh: 每四笔支付就有一笔失败 }
summary:
  en: Since a canary release began, some requests fail, although all pods are ready and the route is accepted.
  zh: 金丝雀发布开始之后，部分请求失败了，可所有 Pod 都已就绪，路由也已被接受。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  team: [payments, billing, checkout]
  port: "80"
  granted: api-v2
  selected: api-v2
setup:
  - kubectl apply -f gateway-crds.yaml
  - kubectl create namespace ((team))
  - for app in api-v1 api-v2 ledger; do kubectl create deployment $app -n ((team)) --image=nginx; done
  - for app in api-v1 ledger; do kubectl expose deployment $app -n ((team)) --port=80 --target-port=8080; done
  - kubectl expose deployment api-v2 -n ((team)) --port=80 --target-port=8080 --selector=app=((selected))
  - sleep 2s
  - kubectl apply -f gateway-controller.yaml
  - |
    echo 'apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: public }
    spec:
      gatewayClassName: reconcile
      listeners: [{ name: http, protocol: HTTP, port: 80 }]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: pay }
    spec:
      parentRefs: [{ name: public }]
      hostnames: [pay.example]
      rules:
      - backendRefs:
        - { namespace: ((team)), name: api-v1, port: 80, weight: 3 }
        - { namespace: ((team)), name: api-v2, port: ((port)), weight: 1 }
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: ReferenceGrant
    metadata: { namespace: ((team)), name: storefront }
    spec:
      from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default }]
      to:
      - { group: "", kind: Service, name: api-v1 }
      - { group: "", kind: Service, name: ((granted)) }' | kubectl apply -f -
settle: 6s

causes:
  - id: no-grant
    label:
      en: No ReferenceGrant lets the route use the canary's Service
      zh: 没有 ReferenceGrant 允许路由引用金丝雀的 Service
    evidence:
      - 'RefNotPermitted'
      - 'api-canary'
      - 'No ReferenceGrant in'
    parameters: { granted: api-canary }
    why:
      ask: [why httproute/pay]
      reaches: referencegrant/storefront .spec
    solution:
      - kubectl describe httproute pay
      - kubectl get referencegrants -n ((team)) -o yaml
      - >-
        kubectl patch referencegrant storefront -n ((team)) --type=json
        -p '[{"op":"replace","path":"/spec/to/1/name","value":"api-v2"}]'
    wrongFixes:
      - name: granting all Services, including the ledger
        run:
          - kubectl patch referencegrant storefront -n ((team)) --type=json -p '[{"op":"remove","path":"/spec/to/1/name"}]'
  - id: target-port
    label:
      en: The route names a port that the canary's Service doesn't have
      zh: 路由指定的端口在金丝雀的 Service 上不存在
    evidence:
      - 'BackendNotFound'
      - '"port":8080,"weight"'
      - 'no usable Service .* port 8080'
    sharedEvidence:
      - '^port: 8080$'
      - '^api-v2\s+ClusterIP\s'
    parameters: { port: "8080" }
    why:
      ask: [why httproute/pay]
      reaches: httproute/pay .spec.rules
    solution:
      - kubectl describe httproute pay
      - kubectl get services -n ((team))
      - kubectl patch httproute pay --type=json -p '[{"op":"replace","path":"/spec/rules/0/backendRefs/1/port","value":80}]'
    wrongFixes:
      - name: taking the canary out of the split
        run:
          - kubectl patch httproute pay --type=json -p '[{"op":"replace","path":"/spec/rules/0/backendRefs/1/weight","value":0}]'
      - name: changing the Service's port to match the route
        run:
          - kubectl patch service api-v2 -n ((team)) --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080}]'
  - id: no-endpoints
    label:
      en: The canary's Service has no endpoints
      zh: 金丝雀的 Service 没有端点
    evidence:
      - 'api-next'
      - '^api-v2\s+<none>'
      - '^api-v2-\w+\s+IPv4\s.*<unset>'
      - '^Endpoints:\s+<none>'
      - '^Subsets:\s+<none>'
      - '^endpoints: \[\]'
    parameters: { selected: api-next }
    why:
      ask: [why httproute/pay]
      reaches: service/api-v2 .spec.selector
    solution:
      - kubectl describe service api-v2 -n ((team))
      - kubectl get endpointslices -n ((team))
      - kubectl patch service api-v2 -n ((team)) -p '{"spec":{"selector":{"app":"api-v2"}}}'
decoys:
  - en: The canary's program returns errors
    zh: 金丝雀版本的程序本身在返回错误

traffic:
  payments:
    command: curl pay.example 8 | grep -oE 'api-v[12]|^50.' | sort -u | tr '\n' ' '
    expect: "^api-v1 api-v2 $"
goals:
  - text:
      en: All payments succeed, and both versions get some
      zh: 所有支付都成功，而且两个版本都有流量
    check: traffic.payments.ok >= 3

review:
  edition: 3
  checks:
    - problem:
        en: A route in another namespace could now publish the ledger.
        zh: 其他命名空间的路由现在可以把 ledger 发布出去了。
      check: >-
        objects("referencegrant", "((team))").all(g,
        g.spec.to.all(t, t.?name.orValue("ledger") != "ledger"))
    - problem:
        en: The canary no longer gets a quarter of the requests.
        zh: 金丝雀得到的请求不再是四分之一。
      check: >-
        get("httproute", "pay").spec.rules.all(r, r.backendRefs.all(a, r.backendRefs.all(b,
        a.name != "api-v1" || b.name != "api-v2" || a.weight == b.weight + b.weight + b.weight)))
    - problem:
        en: A ReferenceGrant now trusts routes of other namespaces than `default`.
        zh: 有个 ReferenceGrant 现在还信任 `default` 以外的命名空间里的路由。
      check: >-
        objects("referencegrant", "((team))").all(g, g.spec.from.all(f, f["namespace"] == "default"))
