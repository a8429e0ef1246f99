import { scene } from "@/lib/contract/scene";
import type { Json } from "@reconcile/api";
import { applyCommitted } from "../solution/apply";
import { Server } from "../solution/server";
import { clientAndLogs, emptyLogs, Logs, put } from "./shared/logs";

/** The reference, except that a leader commits whatever is in its own log. */
class AnswersAtOnce extends Server {
  override onMessage(from: string, json: Json): void {
    super.onMessage(from, json);
    if (this.role !== "leader") return;
    this.commitIndex = this.log.lastIndex;
    applyCommitted(this);
  }
}

export default scene({
  ...clientAndLogs,
  controls: {
    answer: {
      label: { en: "The leader answers", zh: "Leader 何时回复" },
      options: [
        { value: "at-once", label: { en: "at once", zh: "立即回复" } },
        { value: "majority", label: { en: "after a majority", zh: "多数派保存之后" } },
      ],
    },
  },
  run({ show }, { answer }) {
    const logs = new Logs({
      logs: emptyLogs,
      server: answer === "at-once" ? AnswersAtOnce : Server,
    });
    const toFollowers = (label: string, lost = false) =>
      ["n2", "n3"].map((to) => ({ from: "n1", to, label, lost }));
    const done = {
      from: "n1",
      to: "client",
      label: { en: "done", zh: "成功" },
      tone: "ok",
    } as const;
    const client = (value: string) =>
      logs.response?.ok
        ? { note: { en: `x=${value} is saved`, zh: `x=${value} 已保存` } }
        : { note: { en: `waits for x=${value}`, zh: `等待 x=${value} 的结果` } };

    const write = (value: string) => {
      logs.request("n1", put(value));
      show(
        {
          en: `The client writes \`x=${value}\`, and n1 appends it to its log.`,
          zh: `客户端写入 \`x=${value}\`，n1 把它追加到日志里。`,
        },
        { ...logs.commands(), client: client(value) },
        { send: [{ from: "client", to: "n1", label: `put x=${value}` }] },
      );
    };

    logs.elect("n1");
    show({ en: "n1 is the leader.", zh: "n1 是 Leader。" }, logs.commands());

    write("1");
    logs.hop();
    if (logs.response?.ok) {
      logs.settle();
      show(
        {
          en: "n1 answers, and copies the entry to the others. All is well.",
          zh: "n1 回复成功，同时把条目复制给另外两台。一切正常。",
        },
        { ...logs.commands(), client: client("1") },
        { send: [done, ...toFollowers("x=1")] },
      );
    } else {
      show(
        {
          en: "n1 first copies the entry. It is dashed, because it is not committed yet.",
          zh: "n1 先复制这个条目。它还没有提交，所以画成虚线。",
        },
        logs.commands(),
        { send: toFollowers("x=1") },
      );
      logs.settle();
      show(
        {
          en: "The followers confirm. A majority has the entry, so n1 commits it and answers.",
          zh: "Follower 发回确认。多数派都有了，n1 提交条目并回复客户端。",
        },
        { ...logs.commands(), client: client("1") },
        { send: [...["n2", "n3"].map((from) => ({ from, to: "n1", label: "ok" })), done] },
      );
    }

    logs.sim.partition(["n1"], ["n2", "n3"]);
    write("2");
    logs.settle();
    const promised = logs.response?.ok === true;
    show(
      promised
        ? {
            en: "n1 answers again, but this time the copies are lost.",
            zh: "n1 又回复了成功，但这一次复制的消息丢了。",
          }
        : {
            en: "This time the copies are lost. Nobody confirms, so n1 does not answer.",
            zh: "这一次复制的消息丢了。没有人确认，n1 也就不回复。",
          },
      { ...logs.commands(), client: client("2") },
      { send: [...(promised ? [done] : []), ...toFollowers("x=2", true)] },
    );

    logs.sim.process("n1").crash();
    logs.elect("n2");
    const value = logs.valueAt("n2", "x");
    show(
      promised
        ? {
            en: `n1 dies, and n2 is elected. There, \`x\` is ${value}: a confirmed write is gone.`,
            zh: `n1 宕机，n2 当选。它那里的 \`x\` 是 ${value}，已经确认的写入丢了。`,
          }
        : {
            en: `n1 dies, and n2 is elected. There, \`x\` is ${value}, the last value that was confirmed.`,
            zh: `n1 宕机，n2 当选。它那里的 \`x\` 是 ${value}，正是最后一次确认过的值。`,
          },
      { ...logs.commands(), client: { ...client("2"), tone: promised ? "fail" : undefined } },
    );
  },
});
