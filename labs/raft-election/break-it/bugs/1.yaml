changes:
  - file: hard_state.ts
    from: "    this.#state = { currentTerm, votedFor };"
    to: "    const isNewTerm = currentTerm > this.#state.currentTerm;\n    this.#state = { currentTerm, votedFor };"
  - file: hard_state.ts
    from: this.#disk.sync();
    to: if (isNewTerm) this.#disk.sync();
test: |
  t.timeout("n1");
  t.deliver("n1", "n2");
  t.restart("n2");
  t.votedFor("n2").expect("n1");
debrief:
  en: "`save` synced the disk only for a new term. A follower stores the new term first and its vote second, so the vote was lost in a crash. After a restart, the server could vote again in the same term, and two candidates could both win. Whatever a message promises must be on disk before the message is sent."
  zh: "`save` 只在任期变化时同步磁盘。follower 先保存新任期，再保存投票，所以一崩溃，投票就丢了。重启后它可以在同一任期再投一次票，两个候选者就可能同时当选。一条消息所承诺的内容，必须在消息发出之前落盘。"
resemblesExperiment: true
