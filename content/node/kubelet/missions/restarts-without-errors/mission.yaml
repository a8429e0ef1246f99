title: { en: Restarts without an error, zh: 没有报错，却不停重启 }
summary:
  en: A server restarts again and again, and its log shows nothing wrong.
  zh: 服务一次次重启，日志里却看不出任何问题。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [archive, wiki, search, ledger]
  livenessPort: 8080
  startup: "{ httpGet: { port: 8080 }, periodSeconds: 5, failureThreshold: 24 }"
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    strategy: { type: Recreate }
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: server
          image: guestbook:slow
          ports:
          - { name: http, containerPort: 8080 }
          startupProbe: ((startup))
          livenessProbe:
            httpGet: { port: ((livenessPort)) }
            periodSeconds: 5
          readinessProbe:
            httpGet: { port: 8080 }
            periodSeconds: 5
settle: 80s

why:
  ask:
    - why deployment/((app))
causes:
  - id: liveness-too-early
    label:
      en: The liveness probe begins before the server has started
      zh: 服务还没启动完，存活探针就开始检查了
    evidence: 'Liveness probe failed.*:8080\b'
    sharedEvidence:
      - '^Liveness:.*:8080/ delay=0s'
      - 'failed liveness probe'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].livenessProbe
    parameters: { startup: "null" }
    wrongFixes:
      - name: a liveness probe that tolerates anything
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","livenessProbe":{"failureThreshold":100}}]}}}}'
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","startupProbe":{"httpGet":{"port":8080},"periodSeconds":5,"failureThreshold":24}}]}}}}'
  - id: startup-too-short
    label:
      en: The startup probe gives up before the server has started
      zh: 服务还没启动完，启动探针就放弃了
    evidence:
      - 'Startup:.*#failure=[5-9]$'
      - 'failureThreshold\W+[5-9]\b'
    sharedEvidence:
      - 'Startup probe failed'
      - 'failed startup probe'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].startupProbe
    parameters:
      tries: { from: 5, to: 9 }
      startup: "{ httpGet: { port: 8080 }, periodSeconds: 5, failureThreshold: ((tries)) }"
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","startupProbe":{"failureThreshold":24}}]}}}}'
  - id: liveness-port
    label:
      en: The liveness probe tests a port that the server doesn't listen on
      zh: 存活探针检查的端口不是服务监听的端口
    evidence: '(Liveness.*:|port\W+)(8081|9090|9000)\b'
    sharedEvidence: '^listening on :8080'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].livenessProbe
    parameters:
      livenessPort: [8081, 9090, 9000]
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl logs deployment/((app)) --previous
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","livenessProbe":{"httpGet":{"port":8080}}}]}}}}'
decoys:
  - en: The server exceeds its memory limit and is killed
    zh: 服务的内存超过上限，被杀掉了

goals:
  - text: { en: The server stays ready for 30 seconds, zh: 服务持续就绪 30 秒 }
    check: readyPods("app=((app))").exists(p, p.spec.containers.all(c, has(c.readinessProbe)))
    for: 30s
rules:
  - text: { en: "If the server hangs after its start, it is restarted within 30 seconds", zh: 服务启动后如果卡死，必须在 30 秒内被重启 }
    check: >-
      get("deploy", "((app))").spec.template.spec.containers.all(c,
      c.livenessProbe.periodSeconds * c.livenessProbe.failureThreshold <= 30
      && c.livenessProbe.?initialDelaySeconds.orValue(0) <= (has(c.startupProbe) ? 60 : 90))
    repairable: true
  - text: { en: The image stays the same, zh: 不能更换镜像 }
    check: pods("app=((app))").all(p, image(p) == "guestbook:slow")
    repairable: true

review:
  edition: 3
  allow:
    - { harm: probes, detail: startupProbe }
  checks:
    - problem:
        en: A server that hangs during its start would not be restarted for more than ten minutes.
        zh: 如果服务器在启动时卡死，要等十分钟以上才会被重启。
      check: >-
        get("deploy", "((app))").spec.template.spec.containers.all(c, !has(c.startupProbe)
        || c.startupProbe.periodSeconds * c.startupProbe.failureThreshold
        + c.startupProbe.?initialDelaySeconds.orValue(0) <= 600)
  within: 2m
