kind: try-it
title:
  en: Write, and then cut off the leader
  zh: 写入之后，隔离 Leader
minutes: 3
cluster: { nodes: 1, addons: [raft] }

goals:
  - text:
      en: Write a ConfigMap
      zh: 写入一个 ConfigMap
    ran: 'create (cm|configmap)'
    output: created
  - text:
      en: Look for it without the old leader
      zh: 在旧 Leader 被隔离后查询它
    ran: 'get (cm|configmap)'
    output: '^receipt'
  - text:
      en: See all three logs reach the same index
      zh: 看到三份日志到达同一个索引
    ran: etcdctl
    output: '(?:(?:true|false) +\d+ +\d+ +)(\d+)\b[^]* \1\b[^]* \1\b'
