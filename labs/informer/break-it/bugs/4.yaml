changes:
  - file: delta_fifo.ts
    from: if (newest === undefined) return this.knownObjects?.getByKey(key);
    to: "const stored = this.knownObjects?.getByKey(key);\n    if (stored !== undefined || newest === undefined) return stored;"
test: |
  t.added({ name: "web", version: 1 });
  t.pop();
  t.modified({ name: "web", version: 2 });
  t.list([]);
  t.pop().expect(["update web@2", "delete web@2"]);
debrief:
  en: "`#lastKnown` preferred the store to the queue, although the queue is always newer. A handler saw an update to version 2, and then the deletion of version 1. If version 2 had a new owner or IP address, the handler would clean up the wrong one. With two copies of the data, ask which one can be behind."
  zh: "`#lastKnown` 优先取本地缓存中的状态，可队列里的状态总是更新的。处理函数先看到对象更新到版本 2，随后却收到版本 1 的删除。如果版本 2 换了属主或 IP 地址，清理的就是错误的目标。同一份数据有两个副本时，要问清楚哪一个可能落后。"
