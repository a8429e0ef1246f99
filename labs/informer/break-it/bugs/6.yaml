changes:
  - file: process_deltas.ts
    from: const old = clientState.get(delta.object);
    to: 'const old = delta.type === "Updated" ? clientState.get(delta.object) : undefined;'
test: |
  t.list([{ name: "web", version: 1 }]);
  t.pop();
  t.list([{ name: "web", version: 2 }]);
  t.pop().expect(["update web@2"]);
debrief:
  en: "`processDeltas` chose between `onAdd` and `onUpdate` by the delta's type. After a relist, every known object was therefore added a second time. A handler that counts pods would count them twice. The type says how the informer learned of an object, and only the store knows whether the object is new."
  zh: "`processDeltas` 根据 delta 的类型决定调用 `onAdd` 还是 `onUpdate`。于是 relist 之后，每个已知对象都被再添加了一次，统计 Pod 数量的处理函数会重复计数。类型只说明 informer 是怎样得知这个对象的，对象是不是新的，只有本地缓存知道。"
