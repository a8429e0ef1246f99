title: { en: Connection refused, zh: 连接被拒绝 }
summary:
  en: The pods are running, but every request to their Service is refused.
  zh: Pod 都在运行，发给 Service 的请求却全被拒绝。
minutes: 5
difficulty: easy
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets, search]
  team: [amber, cobalt, indigo, olive]
  portName: [http, web, api]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    replicas: 2
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)), team: ((team)) }
      spec:
        containers:
        - name: server
          image: guestbook:1.0
          ports:
          - { name: ((portName)), containerPort: 8080 }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ((app)) }
  spec:
    selector: { app: ((app)), team: ((team)) }
    ports:
    - { port: 80, targetPort: ((portName)) }
settle: 6s

why:
  ask:
    - curl ((app))
    - why request
causes:
  - id: selector
    label:
      en: The Service's selector matches no pod
      zh: Service 的选择器没有匹配到任何 Pod
    evidence:
      - 'team\W{1,4}platform'
      - '^endpoints: \[\]'
    sharedEvidence:
      - '^Endpoints:\s+<none>'
      - '^((app))\s+<none>\s'
      - '<unset>\s+<unset>'
      - 'team=((team))\b'
    why:
      reaches: service/((app)) .spec.selector
    setup:
      - kubectl patch service ((app)) -p '{"spec":{"selector":{"team":"platform"}}}'
    solution:
      - kubectl describe service ((app))
      - kubectl get pods --show-labels
      - kubectl patch service ((app)) -p '{"spec":{"selector":{"team":"((team))"}}}'
  - id: port-number
    label:
      en: The Service's target port is a number that the pods don't listen on
      zh: Service 的目标端口写成了 Pod 没有监听的端口号
    evidence:
      - '[tT]argetPort\W+((port))\b'
      - '^((app))\s+10\.\S+:((port))\b'
      - 'IPv4\s+((port))\s'
      - '^Endpoints:.*:((port))\b'
    sharedEvidence:
      - '^listening on :8080'
      - '"port":((port))(?=,"protocol":"TCP"\})'
    why:
      reaches: service/((app)) .spec.ports
    parameters:
      port: [80, 3000, 8000, 8081]
    setup:
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":((port))}]}}'
    solution:
      - kubectl describe service ((app))
      - kubectl logs deployment/((app))
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
  - id: port-name
    label:
      en: The Service's target port is a name that no container port has
      zh: Service 的目标端口写成了容器里不存在的端口名
    evidence:
      - '[tT]argetPort\W+server\b'
      - 'IPv4\s+<unset>\s+10\.'
    sharedEvidence:
      - '"name":"((portName))"'
      - '^Endpoints:\s+<none>'
    why:
      reaches: service/((app)) .spec.ports
    setup:
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":"server"}]}}'
    solution:
      - kubectl describe service ((app))
      - kubectl get deployment ((app)) -o jsonpath='{.spec.template.spec.containers[0].ports}'
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":"((portName))"}]}}'
decoys:
  - en: "The pods fail their readiness probe, so they are not endpoints"
    zh: Pod 没有通过就绪探针，因此不在端点列表里
wrongFixes:
  - name: restarting the pods
    run: [kubectl rollout restart deployment/((app))]

traffic:
  visitors: { url: ((app)), expect: ((app))- }
goals:
  - text: { en: "Five requests in a row reach the pods of `((app))`", zh: "连续五次请求到达 `((app))` 的 Pod" }
    check: traffic.visitors.ok >= 5
rules:
  - text: { en: "Don't delete the Service: clients have cached its IP address", zh: 不能删除 Service：客户端缓存了它的 IP 地址 }
    check: get("svc", "((app))").metadata.uid == initial("svc", "((app))").metadata.uid

review:
  edition: 3
  allow:
    - { harm: labels, object: deployment/((app)), detail: team, causes: [selector] }
  checks:
    - problem:
        en: The Service no longer selects by `app`, so it would send requests to other apps' pods too.
        zh: Service 不再按 `app` 选择 Pod，请求也会被发给其他应用的 Pod。
      check: get("svc", "((app))").spec.?selector.app.orValue("") == "((app))"
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/((app))
        - kubectl rollout status deployment/((app)) --timeout=90s
