title: { en: A pod that won't start, zh: 起不来的 Pod }
summary:
  en: Three mistakes keep the pods from starting, and each one hides the next.
  zh: 三处错误让 Pod 起不来，解决一处才会暴露下一处。
minutes: 10
difficulty: medium
order: 7
cluster: { addons: [raft, standby, autoscaler] }

parameters:
  cpu: [100, 250, 500]
  tag: ["1.O", "1.00", v1.0, "1-0"]
  port: [80, 8000, 8081, 8088]
# The Deployment has no working revision to go back to.
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: guestbook
  spec:
    replicas: 3
    selector:
      matchLabels: { app: guestbook }
    template:
      metadata:
        labels: { app: guestbook }
      spec:
        containers:
        - name: guestbook
          image: guestbook:((tag))
          ports:
          - containerPort: 8080
          readinessProbe:
            httpGet: { port: ((port)) }
            periodSeconds: 2
          resources:
            requests: { cpu: ((cpu)) }
setup:
  - kubectl expose deployment guestbook --port=80 --target-port=8080
settle: 5s

why:
  ask:
    - why deployment/guestbook
  reaches: deployment/guestbook .spec.template.spec.containers
traffic:
  visitors: { url: guestbook }
goals:
  - text:
      en: A pod gets a node
      zh: 有 Pod 分到了节点
    check: pods("app=guestbook").exists(p, has(p.spec.nodeName))
    step: true
  - text:
      en: Its container runs
      zh: 容器运行起来
    check: pods("app=guestbook").exists(p, p.status.phase == "Running")
    step: true
  - text:
      en: Exactly three pods exist, all ready
      zh: 恰好有三个 Pod，且全部就绪
    check: size(pods("app=guestbook")) == 3 && size(readyPods("app=guestbook")) == 3
    step: true
  - text:
      en: Visitors get ten answers in a row
      zh: 访客的请求连续十次得到响应
    check: traffic.visitors.ok >= 10
rules:
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

solution:
  - kubectl events --types=Warning | tail -1
  - kubectl set resources deployment guestbook --requests=cpu=((cpu))m
  - sleep 5
  - kubectl events --types=Warning | tail -1
  - kubectl set image deployment/guestbook guestbook=guestbook:1.0
  - sleep 5
  - kubectl events --types=Warning | tail -1
  - kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":8080}]'
  - sleep 5
  - kubectl rollout status deployment/guestbook --timeout=2m

wrongFixes:
  - name: a whole CPU for each pod
    run:
      - kubectl set resources deployment guestbook --requests=cpu=1
      - kubectl set image deployment/guestbook guestbook=guestbook:1.0
      - kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":8080}]'

review:
  edition: 3
  needs:
    deployment/guestbook: { cpu: 100m }
  allow:
    - { harm: program, detail: "version guestbook:1.0" }
    - { harm: resources, detail: lowered requests.cpu }
  checks:
    - problem:
        en: The pods request less than 100m of CPU, so the scheduler reserves almost nothing for them.
        zh: Pod 请求的 CPU 不足 100m，调度器几乎不会为它们预留资源。
      check: quantity(get("deploy", "guestbook").spec.template.spec.containers[0].?resources.requests.cpu.orValue("1")) >= 0.1
    - problem:
        en: The guestbook doesn't have three ready pods.
        zh: 留言板就绪的 Pod 不是三个。
      check: size(readyPods("app=guestbook")) >= 3
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/guestbook
        - kubectl rollout status deployment/guestbook --timeout=90s
