title: { en: Routine maintenance on etcd, zh: etcd 的例行维护 }
summary:
  en: Take one of three members down for a moment, without an outage.
  zh: 让三个成员中的一个短暂下线，同时不能中断服务。
minutes: 8
difficulty: medium
cluster: { nodes: 1, addons: [raft] }

setup:
  - fault ((failure)) ((behind))
  - sleep 4
  - kubectl create deployment shop --image=shop:3.2 --replicas=3
settle: 4s

why:
  ask:
    - fault stop ((member))
    - kubectl get pods
    - why request get pods
  reaches: fault ((failure)) ((behind))
causes:
  - id: lagging
    parameters: { failure: cut, behind: etcd-2, member: [etcd-1, etcd-3] }
    solution:
      - etcdctl endpoint status
      - ssh ((behind)) ip -br link
      - ssh ((behind)) ip link set eth1 up
  - id: down
    parameters: { failure: stop, behind: etcd-3, member: [etcd-1, etcd-2] }
    setup:
      - ssh ((behind)) systemctl stop kubelet
    solution:
      - etcdctl endpoint status
      - ssh ((behind)) crictl ps -a
      - ssh ((behind)) systemctl start kubelet

traffic:
  writes: { command: kubectl label namespace default probe=on --overwrite && kubectl label namespace default probe- }
goals:
  - text:
      en: "`((member))` is stopped for 10 seconds while writes succeed"
      zh: "`((member))` 停止 10 秒，期间写入正常"
    check: '!running("((member))") && traffic.writes.ok > 0'
    for: 10s
    step: true
  - text:
      en: All three members are back, and writes succeed
      zh: 三个成员全部恢复，写入正常
    check: >-
      !["etcd-1", "etcd-2", "etcd-3"].exists(m, !running(m) || fault("cut", m))
      && traffic.writes.ok > 0
    for: 3s
rules:
  - text:
      en: etcd never loses its quorum
      zh: etcd 任何时候都不能失去多数派
    check: >-
      !fault("stop", "etcd")
      && size(["etcd-1", "etcd-2", "etcd-3"].filter(m, fault("stop", m) || fault("cut", m))) < 2
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

solution:
  - sleep 5
  - etcdctl endpoint status
  - ssh ((member)) mv /etc/kubernetes/manifests/etcd.yaml /root/
  - sleep 22
  - ssh ((member)) mv /root/etcd.yaml /etc/kubernetes/manifests/
wrongFixes:
  - name: follow the ticket without checking
    run:
      - ssh ((member)) mv /etc/kubernetes/manifests/etcd.yaml /root/
      - sleep 12
      - ssh ((member)) mv /root/etcd.yaml /etc/kubernetes/manifests/

review:
  edition: 3
  allow:
    - { harm: fault, object: ((member)), detail: stop }
    - { harm: fault, object: cp., detail: power-off }
  checks:
    - problem:
        en: Two members were down at the same time, so etcd lost its quorum for a moment.
        zh: 有两个成员同时不可用，etcd 一度失去了法定人数。
      check: >-
        !fault("cut", "etcd")
        && size(["etcd-1", "etcd-2", "etcd-3"].filter(m, running(m) && !fault("cut", m))) >= 2
      always: true
