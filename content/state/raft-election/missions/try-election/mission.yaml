kind: try-it
title:
  en: Cut off etcd's leader
  zh: 隔离 etcd 的 Leader
minutes: 3
cluster: { nodes: 1, addons: [raft] }

goals:
  - text:
      en: See two leaders in different terms
      zh: 看到两个任期不同的 Leader
    ran: etcdctl
    output: 'true[^]*true'
  - text:
      en: See one leader after the partition heals
      zh: 网络恢复后只剩一个 Leader
    ran: etcdctl
    output: 'false[^]*false'
