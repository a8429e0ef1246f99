answers-the-amount:
  killed-by: deposit.adds
  mistake:
    en: Answers with the deposit's amount, and not with the balance.
    zh: 回复的是这笔存款的金额，而不是余额。
  changes:
    - file: account.ts
      from: return balance + amount;
      to: return amount;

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

id-not-synced:
  killed-by: deposit.retry
  mistake:
    en: Writes the id after the sync, so a crash forgets it.
    zh: 在 sync 之后才写入 id，崩溃后就不记得这笔存款了。
  changes:
    - file: account.ts
      from: disk.sync();
      to: ""
    - file: account.ts
      from: disk.write(`seen/
      to: disk.sync(); disk.write(`seen/
