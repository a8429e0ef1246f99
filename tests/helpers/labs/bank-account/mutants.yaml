counts-twice:
  killed-by: deposit.retry
  mistake: Ignores the id, so a retry adds the money again.
  changes:
    - file: account.ts
      from: if (disk.read(`seen/${id}`)) return balance;
      to: ""

no-sync:
  killed-by: deposit.crash
  mistake: Answers without a sync, so a crash loses a confirmed deposit.
  changes:
    - file: account.ts
      from: disk.sync();
      to: ""
