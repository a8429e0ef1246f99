changes:
  - file: indexer.ts
    from: import type { DeletedFinalStateUnknown, Indexer, Indexers, KeyFunc }
    to: |-
      import {
        isDeletedFinalStateUnknown,
        type DeletedFinalStateUnknown,
        type Indexer,
        type Indexers,
        type KeyFunc,
      }
  - file: indexer.ts
    from: this.#updateIndices(key, old, undefined);
    to: "this.#updateIndices(key, isDeletedFinalStateUnknown(obj) ? old : obj, undefined);"
test: |
  t.added({ name: "web", version: 1, app: "shop" });
  t.pop();
  t.deleted({ name: "web", version: 2, app: "blog" });
  t.pop();
  t.withApp("shop").expect([]);
debrief:
  en: "`delete` removed the key from the index values of the object in the event. The key is filed under the values of the stored object, and the two differ if the last write also changed a label. The index then names an object that no longer exists. Undo a change with the data that made it."
  zh: "`delete` 按事件中的对象计算索引值，再从这些值下移除键。但键是按本地缓存中的对象登记的，如果最后一次写入同时改了标签，两者就不一样，索引里便留下一个已不存在的对象。撤销一项改动，要用当初做这项改动时的数据。"
