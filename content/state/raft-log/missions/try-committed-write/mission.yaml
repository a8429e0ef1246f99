kind: try-it
title:
  en: A committed write outlives its leader
  zh: Leader 没了，已提交的写入还在
minutes: 3
cluster: { nodes: 1, addons: [raft] }

goals:
  - text:
      en: Write a ConfigMap
      zh: 写入一个 ConfigMap
    ran: 'create (cm|configmap)'
    output: created
  - text:
      en: Read it without the old leader
      zh: 在旧 Leader 被隔离后读到它
    ran: 'get (cm|configmap)'
    output: '^receipt'
  - text:
      en: See all three logs reach the same index
      zh: 看到三份日志到达同一个索引
    ran: etcdctl
    output: '(?:(?:true|false) +\d+ +\d+ +)(\d+)\b[^]* \1\b[^]* \1\b'
