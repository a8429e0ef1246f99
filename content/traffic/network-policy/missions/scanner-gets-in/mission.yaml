title: { en: The scanner reaches the database, zh: 扫描器连上了数据库 }
summary:
  en: The database has a NetworkPolicy, but a security scan connects to it anyway.
  zh: 数据库明明有 NetworkPolicy，安全扫描却照样连了进去。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  db: [orders-db, ledger-db, users-db]
  client: [checkout, billing, reports]
  team: [retail, finance, growth]
  selected: ((db))
  peers: "{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ((team)) } }, podSelector: { matchLabels: { app: ((client)) } } }"
  metricsRule: "{ from: [{ podSelector: { matchLabels: { app: monitor } } }], ports: [{ port: 9187 }] }"
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: ((team)) }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: database }
  spec:
    podSelector: { matchLabels: { app: ((selected)) } }
    ingress:
    - from: [((peers))]
      ports: [{ port: 5432 }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: metrics }
  spec:
    podSelector: { matchLabels: { app: ((selected)) } }
    ingress: [((metricsRule))]
setup:
  - kubectl create deployment ((db)) --image=((db)):1.0 --port=5432
  - kubectl create service clusterip ((db)) --tcp=5432 --tcp=9187
  - kubectl create deployment monitor --image=monitor:1.0
  - kubectl create deployment ((client)) -n ((team)) --image=((client)):1.0
  - kubectl create deployment scanner -n ((team)) --image=scanner:1.0
settle: 5s

why:
  ask:
    - kubectl exec -n ((team)) deploy/scanner -- curl -m 2 ((db)).default:5432
    - why request scanner
causes:
  - id: two-peers
    why:
      reaches: networkpolicy/database .spec.ingress
    parameters:
      peers: "{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ((team)) } } }, { podSelector: { matchLabels: { app: ((client)) } } }"
    solution:
      - ssh n1 nft list ruleset
      - kubectl describe networkpolicy database
      - kubectl patch networkpolicy database --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/1"},{"op":"add","path":"/spec/ingress/0/from/0/podSelector","value":{"matchLabels":{"app":"((client))"}}}]'
    wrongFixes:
      - name: removing the namespace, which locks the client out too
        run:
          - kubectl patch networkpolicy database --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/0"}]'
  - id: other-policy
    why:
      reaches: networkpolicy/metrics .spec.ingress
    parameters:
      metricsRule: "{ from: [{ namespaceSelector: {} }] }"
    solution:
      - ssh n1 nft list ruleset
      - kubectl describe networkpolicy metrics
      - kubectl patch networkpolicy metrics --type=merge -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"monitor"}}}],"ports":[{"port":9187}]}]}}'
    wrongFixes:
      - name: adding a deny-all policy
        run:
          - |
            echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny-all"},"spec":{"podSelector":{}}}' | kubectl apply -f -
      - name: deleting the policy that the monitor needs
        run: [kubectl delete networkpolicy metrics]
      - name: trusting the label of the monitor in every namespace
        run:
          - kubectl patch networkpolicy metrics --type=merge -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"app":"monitor"}}}],"ports":[{"port":9187}]}]}}'
  - id: selects-nothing
    why:
      reaches: networkpolicy/database .spec.podSelector
    parameters: { selected: postgres }
    solution:
      - ssh n1 nft list ruleset
      - kubectl get networkpolicies
      - kubectl get pods --show-labels
      - kubectl patch networkpolicy database --type=merge -p '{"spec":{"podSelector":{"matchLabels":{"app":"((db))"}}}}'
      - kubectl patch networkpolicy metrics --type=merge -p '{"spec":{"podSelector":{"matchLabels":{"app":"((db))"}}}}'
    wrongFixes:
      - name: repairing only one policy, which locks the monitor out
        run:
          - kubectl patch networkpolicy database --type=merge -p '{"spec":{"podSelector":{"matchLabels":{"app":"((db))"}}}}'

traffic:
  queries: { url: "((db)).default:5432", from: app=((client)), namespace: ((team)) }
  scan: { url: "((db)).default:5432", from: app=scanner, namespace: ((team)) }
  metrics: { url: "((db)):9187", from: app=monitor }
goals:
  - text: { en: "`scanner` runs, but can't connect to port 5432", zh: "`scanner` 仍在运行，但连不上 5432 端口" }
    check: traffic.scan.failed >= 2 && size(readyPods("app=scanner", "((team))")) > 0
  - text: { en: "`((client))` and `monitor` still reach the database", zh: "`((client))` 和 `monitor` 仍然能访问数据库" }
    check: traffic.queries.ok >= 3 && traffic.metrics.ok >= 3
    for: 5s

review:
  edition: 3
  checks:
    - problem:
        en: The scanner's own connections are restricted. It only stands for the other pods in its namespace, so the database must do the refusing.
        zh: 被限制的是扫描器自己的出站连接。它只是那个命名空间里其他 Pod 的代表，应当由数据库一侧来拦截。
      check: '!objects("netpol", "((team))").exists(n, "Egress" in n.spec.policyTypes)'
  tomorrow:
    - text: { en: Another pod of the team tries the database, zh: 该团队的另一个 Pod 尝试连接数据库 }
      run:
        - kubectl run second-scan -n ((team)) --image=scanner:1.0
        - kubectl wait pod/second-scan -n ((team)) --for=condition=Ready --timeout=30s
      mustFail:
        - kubectl exec second-scan -n ((team)) -- curl -m 1 ((db)).default:5432
      cleanUp:
        - kubectl delete pod second-scan -n ((team))
    - text: { en: "A pod of the team tries the database with the label of `monitor`", zh: "该团队的一个 Pod 带上 `monitor` 的标签尝试连接数据库" }
      run:
        - kubectl run impostor -n ((team)) --image=scanner:1.0 --labels=app=monitor
        - kubectl wait pod/impostor -n ((team)) --for=condition=Ready --timeout=30s
      mustFail:
        - kubectl exec impostor -n ((team)) -- curl -m 1 ((db)).default:9187
        - kubectl exec impostor -n ((team)) -- curl -m 1 ((db)).default:5432
      cleanUp:
        - kubectl delete pod impostor -n ((team))
    - text: { en: "Each client tries the other one's port", zh: 两个客户端各自尝试对方的端口 }
      mustFail:
        - kubectl exec deployment/monitor -- curl -m 1 ((db)):5432
        - kubectl exec deployment/((client)) -n ((team)) -- curl -m 1 ((db)).default:9187
