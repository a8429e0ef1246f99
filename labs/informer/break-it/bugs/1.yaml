changes:
  - file: delta_fifo.ts
    from: "[\n      ...this.items.keys(),\n      ...(this.knownObjects?.listKeys() ?? []).filter((key) => !this.items.has(key)),\n    ].filter("
    to: (this.knownObjects?.listKeys() ?? [...this.items.keys()]).filter(
test: |
  t.added({ name: "web", version: 1 });
  t.list([]);
  t.pop();
  t.stored().expect([]);
debrief:
  en: "`replace` looked for deleted objects only in the store. An object whose creation was still queued is not there yet, so it got no tombstone, and then stayed in the cache forever. The informer's knowledge is in two places, the queue and the store, and each check must look at both."
  zh: "`replace` 只在本地缓存里寻找已被删除的对象。如果某个对象的创建事件还在队列中，本地缓存里就没有它，于是它得不到墓碑，随后永远留在缓存里。informer 知道的对象分散在队列和本地缓存两处，每次判断都必须两处都看。"
