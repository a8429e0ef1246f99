title: { en: Undo a bad release, zh: 回滚有问题的版本 }
summary:
  en: Ship a version that crashes, find out why, and roll back without an outage.
  zh: 发布一个会崩溃的版本，查明原因，再在不中断服务的前提下回滚。
minutes: 5
difficulty: easy
order: 2
cluster: { addons: [raft, standby, autoscaler] }
standardFiles: true

setup:
  - kubectl apply -f guestbook.yaml
  - kubectl expose deployment guestbook --port=80 --target-port=8080
  - sleep 10

traffic:
  visitors: { url: guestbook }
goals:
  - text:
      en: Start a rollout of `guestbook:2.0`
      zh: 开始发布 `guestbook:2.0`
    check: pods("app=guestbook").exists(p, image(p) == "guestbook:2.0")
    step: true
  - text:
      en: Find the fatal error in the new pod's log
      zh: 在新 Pod 的日志里找到致命错误
    output: "fatal: column"
  - text:
      en: Get back to exactly three pods of `guestbook:1.0`
      zh: 恢复到恰好三个 `guestbook:1.0` 的 Pod
    check: size(pods("app=guestbook")) == 3 && size(readyPods("app=guestbook").filter(p, image(p) == "guestbook:1.0")) == 3
rules:
  - text:
      en: The guestbook is never down for five seconds
      zh: 留言板不能连续五秒无法访问
    check: traffic.visitors.failed < 5
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

why:
  ask:
    - kubectl set image deployment/guestbook guestbook=guestbook:2.0
    - sleep 8
    - why deployment/guestbook
  reaches: kubectl set image
  inconclusive: true
solution:
  - kubectl set image deployment/guestbook guestbook=guestbook:2.0
  - sleep 8
  - kubectl get pods
  - kubectl logs -l app=guestbook --tail=1
  - kubectl rollout undo deployment/guestbook
  - kubectl rollout status deployment/guestbook --timeout=2m

review:
  edition: 3
  allow:
    - { harm: program, detail: "version guestbook:2.0" }
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/guestbook
        - kubectl rollout status deployment/guestbook --timeout=90s
