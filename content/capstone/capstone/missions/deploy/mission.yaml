title: { en: Deploy and expose, zh: 部署并对外提供服务 }
summary:
  en: Put an app online in an empty cluster, and scale it.
  zh: 在空集群里把应用部署上线，再扩容。
minutes: 5
difficulty: easy
order: 1
cluster: { addons: [raft, standby, autoscaler] }
standardFiles: true

traffic:
  visitors: { url: guestbook }
goals:
  - text:
      en: Three guestbook pods are ready
      zh: 三个留言板 Pod 就绪
    check: size(readyPods("app=guestbook")) >= 3
    step: true
  - text:
      en: "`curl guestbook` works"
      zh: "`curl guestbook` 能够访问"
    check: traffic.visitors.ok > 0
    step: true
  - text:
      en: Scale to five ready pods
      zh: 扩容到五个就绪的 Pod
    check: size(pods("app=guestbook")) == 5 && size(readyPods("app=guestbook")) == 5
    step: true
  - text:
      en: Visitors get ten answers in a row
      zh: 访客的请求连续十次得到响应
    check: traffic.visitors.ok >= 10
rules:
  - text:
      en: The cluster loses nothing that it has saved (kubectl can't break this rule)
      zh: 集群已保存的数据不能丢失（使用 kubectl 不会违反这条规则）
    check: lostWrites() == 0

why:
  ask:
    - curl guestbook
    - why request
  reaches: service/guestbook does not exist
solution:
  - kubectl apply -f guestbook.yaml
  - kubectl rollout status deployment/guestbook --timeout=2m
  - kubectl expose deployment guestbook --port=80 --target-port=8080
  - kubectl scale deployment guestbook --replicas=5
  - sleep 10
  - curl guestbook 5

wrongFixes:
  - name: five times the CPU request
    run:
      - sed 's/250m/1250m/' guestbook.yaml | kubectl apply -f -
      - kubectl expose deployment guestbook --port=80 --target-port=8080
      - kubectl scale deployment guestbook --replicas=5

review:
  edition: 3
  needs:
    deployment/guestbook: { cpu: 250m }
  allow:
    - { harm: duplicate, object: deployment/guestbook }
    - { harm: network, detail: exposed }
  checks:
    - problem:
        en: The pods are not those of `guestbook.yaml`, with its image, readiness probe and CPU request.
        zh: 这些 Pod 和 `guestbook.yaml` 不一致：镜像、就绪探针和 CPU 请求都应当保留。
      check: >-
        pods("app=guestbook").all(p, image(p) == "guestbook:1.0"
        && p.spec.containers.all(c, has(c.readinessProbe.httpGet) && has(c.resources.requests.cpu)))
    - problem:
        en: The guestbook doesn't have five ready pods.
        zh: 留言板就绪的 Pod 不是五个。
      check: size(readyPods("app=guestbook")) >= 5
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/guestbook
        - kubectl rollout status deployment/guestbook --timeout=90s
