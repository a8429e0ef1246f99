changes:
  - file: queue.ts
    from: this.dirty.has(item)) return;
    to: this.dirty.has(item) || this.processing.has(item)) return;
  - file: queue.ts
    from: "    if (this.processing.has(item)) return;\n"
    to: ""
test: |
  t.add("web");
  t.get();
  t.add("web");
  t.done("web");
  t.get().expect("web");
debrief:
  en: "`add` ignored an item that a worker had, as if it were a duplicate. But that worker may have read the object before it changed, so the change is never reconciled. The item must become dirty, and `done` must queue it again. Whenever code drops a duplicate, ask whether the first copy will still see the new state."
  zh: "`add` 把 worker 正在处理的条目当作重复项忽略了。但这个 worker 可能在对象变化之前就读取了它，于是这次变化永远得不到调和。正确的做法是把条目标记为 dirty，由 `done` 重新入队。看到去重的代码时要问一句：先到的那一份还能看到新状态吗？"
resemblesExperiment: true
