title: { en: The rollout never finishes, zh: 迟迟完不成的发布 }
summary:
  en: The pipeline has timed out, and the old version still serves every request.
  zh: 流水线已经超时，处理请求的却还是旧版本。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets, search]
  quota: 6
setup:
  - kubectl create quota team --hard=pods=((quota))
  - sleep 1
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)) }
    spec:
      replicas: 3
      progressDeadlineSeconds: 15
      strategy:
        rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          containers:
          - name: server
            image: guestbook:1.0
            readinessProbe:
              httpGet: { port: 8080 }
              periodSeconds: 2' | kubectl apply -f -
  - sleep 8
settle: 17s

why:
  ask:
    - why deployment/((app))
causes:
  - id: paused
    label:
      en: The Deployment's rollout is paused
      zh: Deployment 被暂停了
    evidence:
      - 'DeploymentPaused'
      - 'Deployment is paused'
      - 'paused\W+true'
    why:
      reaches: kubectl rollout pause
    setup:
      - kubectl rollout pause deployment/((app))
      - kubectl set image deployment/((app)) server=guestbook:1.1
    solution:
      - kubectl get replicasets
      - kubectl describe deployment ((app))
      - kubectl rollout resume deployment/((app))
  - id: quota
    label:
      en: A quota leaves no room for a new pod
      zh: 配额已满，新的 Pod 创建不出来
    evidence:
      - 'exceeded quota'
      - 'pods\W+3\W+3\b'
    sharedEvidence:
      - '^pods: "3"$'
    why:
      reaches: resourcequota/team .spec.hard
    parameters: { quota: 3 }
    setup:
      - kubectl set image deployment/((app)) server=guestbook:1.1
    solution:
      - kubectl get replicasets
      - kubectl events --types=Warning
      - kubectl patch deployment ((app)) -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
    wrongFixes:
      - name: replacing all pods at once
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
  - id: probe
    label:
      en: The new pod fails its readiness probe
      zh: 新的 Pod 没有通过就绪探针
    evidence:
      - 'probe failed.*:((port))\b'
      - 'http-get http://:((port))/'
      - '^port: ((port))$'
    sharedEvidence: '\s0/1\s+Running\s'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].readinessProbe
    parameters:
      port: [80, 8000, 8081, 9090]
    setup:
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","image":"guestbook:1.1","readinessProbe":{"httpGet":{"port":((port))}}}]}}}}'
    solution:
      - kubectl get pods
      - kubectl events --types=Warning
      - kubectl rollout history deployment/((app)) --revision=1
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","readinessProbe":{"httpGet":{"port":8080}}}]}}}}'
    wrongFixes:
      - name: going back to the old version
        run: [kubectl rollout undo deployment/((app))]
decoys:
  - en: The new image can't be pulled
    zh: 新版本的镜像拉取不到

goals:
  - text: { en: "Three pods are ready, and all pods run `guestbook:1.1`", zh: "三个 Pod 就绪，且所有 Pod 都运行 `guestbook:1.1`" }
    check: size(readyPods("app=((app))")) >= 3 && pods("app=((app))").all(p, image(p) == "guestbook:1.1")
rules:
  - text: { en: At least two pods are always ready, zh: 任何时候都至少有两个 Pod 就绪 }
    check: size(readyPods("app=((app))")) >= 2
  - text: { en: The pods keep a readiness probe, zh: Pod 必须保留就绪探针 }
    check: pods("app=((app))").all(p, p.spec.containers.all(c, has(c.readinessProbe)))
  - text: { en: "Change only the Deployment, not the namespace's policies", zh: 只修改 Deployment，不改命名空间的策略 }
    check: get("quota", "team").spec == initial("quota", "team").spec

review:
  edition: 3
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/((app))
        - kubectl rollout status deployment/((app)) --timeout=90s
