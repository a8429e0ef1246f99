changes:
  - file: delta_fifo.ts
    from: if (!this.items.has(key) && this.knownObjects?.getByKey(key) === undefined) return;
    to: "const known = this.knownObjects ? this.knownObjects.getByKey(key) : this.items.get(key);\n    if (known === undefined) return;"
test: |
  t.added({ name: "web", version: 1 });
  t.deleted({ name: "web", version: 2 });
  t.pop();
  t.stored().expect([]);
debrief:
  en: "`delete` dropped the deletion of any object that the store did not have, even if its creation was waiting in the queue. A short-lived pod therefore stayed in the cache. This happens only when the queue has a backlog, so a test that pops after every event never sees it."
  zh: "只要本地缓存里没有某个对象，`delete` 就丢弃它的删除事件，哪怕它的创建事件还在队列中排队。于是一个短命的 Pod 会一直留在缓存里。这只在队列有积压时发生，每个事件之后都立即弹出的测试永远发现不了。"
