title: { en: Partition etcd, zh: 隔离 etcd }
summary:
  en: Cut off etcd's members one by one, and see what keeps working.
  zh: 逐个隔离 etcd 的成员，看看哪些功能还能用。
minutes: 10
difficulty: medium
order: 4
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
      en: Cut a majority of etcd's members off the network
      zh: 切断 etcd 多数成员的网络
    check: fault("cut", "etcd") || size(["etcd-1", "etcd-2", "etcd-3"].filter(m, fault("cut", m))) >= 2
    step: true
  - text:
      en: See `kubectl` fail while `curl guestbook` still works
      zh: 确认 `kubectl` 报错，而 `curl guestbook` 依然正常
    check: >-
      (fault("cut", "etcd") || size(["etcd-1", "etcd-2", "etcd-3"].filter(m, fault("cut", m))) >= 2)
      && output.matches("Error from server|Internal error occurred|Unable to connect")
      && output.contains("Hello from")
    step: true
  - text:
      en: Heal the network and scale to five ready pods
      zh: 恢复网络，并扩容到五个就绪的 Pod
    check: size(pods("app=guestbook")) == 5 && size(readyPods("app=guestbook")) == 5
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
    - ssh etcd-1 ip link set eth1 down
    - ssh etcd-2 ip link set eth1 down
    - kubectl scale deployment guestbook --replicas=5
    - why request
  reaches: ssh etcd-2 ip link set eth1 down
solution:
  - ssh $(etcdctl endpoint status | grep true | sort -nk3 | tail -1 | cut -d' ' -f1) ip link set eth1 down
  - sleep 5
  - kubectl get deployments
  - etcdctl endpoint status
  - ssh $(etcdctl endpoint status | grep true | sort -nk3 | tail -1 | cut -d' ' -f1) ip link set eth1 down
  - sleep 2
  - kubectl scale deployment guestbook --replicas=5
  - curl guestbook 3
  - etcdctl endpoint status
  - for machine in cp1 cp2 cp3; do ssh $machine ip link set eth1 up; done
  - sleep 15
  - etcdctl endpoint status
  - kubectl scale deployment guestbook --replicas=5
  - kubectl rollout status deployment/guestbook --timeout=2m
expectedErrors: ["Error from server|Internal error occurred|Unable to connect"]

review:
  edition: 3
  allow:
    - { harm: fault, object: etcd.*, detail: cut }
  checks:
    - problem:
        en: A member of etcd is still cut off, so one more failure would stop the API.
        zh: 还有一个 etcd 成员没有恢复网络，再坏一个，API 就不可用了。
      check: '!["etcd", "etcd-1", "etcd-2", "etcd-3"].exists(m, fault("cut", m))'
