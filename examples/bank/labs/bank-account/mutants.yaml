counts-twice:
  killed-by: deposit.retry
  mistake:
    en: Ignores the id, so a retry adds the money again.
    zh: 没有检查 id，重试时会再入账一次。
  changes:
    - file: account.ts
      from: |2
          if (disk.read(`seen/${id}`)) return balance;
      to: ""

no-sync:
  killed-by: deposit.crash
  mistake:
    en: Answers without a sync, so a crash loses a confirmed deposit.
    zh: 没有 sync 就回复，崩溃后已确认的存款会丢失。
  changes:
    - file: account.ts
      from: |2
          disk.sync();
      to: ""
