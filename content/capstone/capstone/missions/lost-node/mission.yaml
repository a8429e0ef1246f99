title: { en: Lose a node, zh: 节点宕机 }
summary:
  en: A node lost power. Replace its pod sooner than the cluster would.
  zh: 一个节点断电了。请赶在集群自行处理之前补上它的 Pod。
minutes: 4
difficulty: medium
order: 3
cluster: { addons: [raft, standby, autoscaler] }
standardFiles: true

setup:
  - kubectl apply -f guestbook.yaml
  - kubectl expose deployment guestbook --port=80 --target-port=8080
  - sleep 10
  - fault power-off n2

why:
  ask:
    - sleep 1
    - why deployment/guestbook
  reaches: fault power-off n2
traffic:
  visitors: { url: guestbook }
goals:
  - text:
      en: The cluster marks `n2` NotReady
      zh: 集群把 `n2` 标记为 NotReady
    check: '!found("node", "n2") || !condition(get("node", "n2"), "Ready")'
    step: true
  - text:
      en: Three pods are ready on the other nodes
      zh: 其余节点上有三个就绪的 Pod
    check: size(readyPods("app=guestbook")) >= 3
    step: true
  - text:
      en: Visitors get ten answers in a row
      zh: 访客的请求连续十次得到响应
    check: traffic.visitors.ok >= 10
rules:
  - text:
      en: "`n2` stays off"
      zh: "`n2` 保持断电"
    check: fault("power-off", "n2")
  - text:
      en: At least two pods are always ready
      zh: 任何时候都至少有两个 Pod 就绪
    check: size(readyPods("app=guestbook")) >= 2
  - text:
      en: Finish within four virtual minutes
      zh: 在四分钟虚拟时间内完成
    check: elapsed <= 240
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

solution:
  - curl guestbook 6
  - sleep 1m
  - kubectl get nodes
  - kubectl taint node n2 dead:NoExecute
  - sleep 5
  - kubectl get pods -o wide

review:
  edition: 3
  allow:
    - { harm: nodes, object: node/n2 }
    - { harm: deleted, object: node/n2 }
  checks:
    - problem:
        en: The Deployment asks for more than three replicas. That hides the lost pod instead of replacing it.
        zh: Deployment 的副本数超过了三个。这只是掩盖了丢失的 Pod，并没有替换它。
      check: get("deploy", "guestbook").spec.replicas == 3
    - problem:
        en: The guestbook doesn't have three ready pods.
        zh: 留言板就绪的 Pod 不是三个。
      check: size(readyPods("app=guestbook")) >= 3
