import type { RaftMessage } from "@reconcile/api";
import { Lone, appends } from "./lone";
import type { Builder } from "./student";

const commitsIn = (messages: readonly RaftMessage[]): number[] =>
  messages.flatMap((message) => (message.type === "AppendEntries" ? [message.leaderCommit] : []));

/** Stage 3: answers that are late, old, or say little. */
export function answerTests(lab: Builder): void {
  lab.test(
    "leader.hint-unknown",
    {
      en: "If conflictTerm is 0, the leader continues after conflictIndex",
      zh: "conflictTerm 为 0 时，Leader 从 conflictIndex 之后继续",
    },
    (t) => {
      for (const [conflictIndex, conflictTerm, expected] of [
        [2, 0, "after 2 of term 2: 2, 3"],
        [0, 0, "after 0 of term 0: 1, 2, 2, 3"],
        [3, 1, "after 1 of term 1: 2, 2, 3"],
      ] as const) {
        const lone = new Lone(t, { log: [1, 2, 2], term: 2 });
        lone.lead();
        t.expect(appends(lone.reject("n2", 3, conflictIndex, conflictTerm))[0], {
          en: `n1 leads with the terms 1, 2, 2, 3. n2 rejects entry 3 with conflictIndex ${conflictIndex} and conflictTerm ${conflictTerm}. What n1 sends next`,
          zh: `Leader n1 日志的任期是 1、2、2、3。n2 拒绝了条目 3，conflictIndex 是 ${conflictIndex}，conflictTerm 是 ${conflictTerm}。n1 接着发送的内容`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "leader.old-rejection",
    { en: "An old rejection does not interrupt replication", zh: "过时的拒绝不会打断复制" },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.reject("n2", 1, 0, 0);
      lone.ask(1);
      lone.ask(2);
      t.expect(appends(lone.heard("n2")), {
        en: "n2 has confirmed entry 2. Then an old rejection of entry 1 arrives, and a client sends two operations. n2 must get the second without having answered the first. What it is sent",
        zh: "n2 已确认条目 2，之后才到达对条目 1 的旧的拒绝。随后客户端发来两个操作，n2 不必先回复第一个就应收到第二个。它收到的内容",
      }).toContain("after 3 of term 2: 2");
    },
  );

  lab.test(
    "leader.late-commit",
    {
      en: "A follower that answers after the majority is told the commit index",
      zh: "在多数派之后才回复的 Follower，也会收到 commitIndex",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      t.expect(commitsIn(lone.acknowledge("n3", 2)), {
        en: "Entry 2 was committed while n3 was still being probed. Now n3 confirms it too. The leaderCommit values that n3 is sent",
        zh: "条目 2 提交时，n3 还处于 probe 状态。现在 n3 也确认了它。n3 收到的 leaderCommit",
      }).toContain(2);
      lone.ask(1);
      lone.heard("n3");
      t.expect(commitsIn(lone.acknowledge("n2", 3)), {
        en: "n2's answer commits entry 3. The leaderCommit values that n2 is sent",
        zh: "n2 的回复使条目 3 提交。n2 收到的 leaderCommit",
      }).toContain(3);
      t.expect(commitsIn(lone.heard("n3")), {
        en: "The leaderCommit values that n3 is sent at the same moment",
        zh: "同一时刻 n3 收到的 leaderCommit",
      }).toContain(3);
    },
  );

  lab.test(
    "leader.old-answer",
    {
      en: "An answer below matchIndex only shows that the follower is alive",
      zh: "低于 matchIndex 的回复只说明 Follower 还活着",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.ask(1);
      lone.reject("n2", 3, 2, 2);
      t.expect(appends(lone.acknowledge("n2", 1)), {
        en: "n2 has matchIndex 2 and is being probed with entry 3. An old answer confirms entry 1, which ends the pause. What n2 is sent",
        zh: "n2 的 matchIndex 是 2，Leader 正用条目 3 探测它。一个确认条目 1 的旧回复到达，暂停随之解除。n2 收到的内容",
      }).toContain("after 2 of term 2: 2");
      t.expect(lone.server.progress.get("n2")?.state, {
        en: "The state of n2's progress after that",
        zh: "之后 n2 的 progress 的状态",
      }).toBe("probe");
    },
  );

  lab.test(
    "leader.frees",
    {
      en: "An answer makes room only for the messages that it confirms",
      zh: "一个回复只为它确认的那些消息腾出名额",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 2, maxEntries: 1 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 4; i++) lone.ask(i);
      t.expect(
        appends(lone.acknowledge("n2", 3)).filter((message) => !message.endsWith("nothing")),
        {
          en: "maxInflight is 2, and maxEntries is 1. Entries 3 and 4 are under way to n2, and 5 and 6 wait. n2 confirms entry 3. The entries that it is sent",
          zh: "maxInflight 是 2，maxEntries 是 1。条目 3、4 正在发往 n2，5、6 在等待。n2 确认了条目 3。它收到的条目",
        },
      ).toEqual(["after 4 of term 2: 2"]);
    },
  );

  lab.test(
    "leader.returns",
    {
      en: "sendAppend returns whether it has sent a message",
      zh: "sendAppend 返回它是否发送了消息",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      const send = (to: string, evenEmpty: boolean) =>
        t.student.leader.sendAppend(lone.server, to, { evenEmpty });
      t.expect(
        { paused: send("n3", true), nothingNew: send("n2", false), evenEmpty: send("n2", true) },
        {
          en: "n3 is paused, and n2 has all entries. What sendAppend returns for n3, and for n2 without and with evenEmpty",
          zh: "n3 已暂停，n2 已有全部条目。sendAppend 对 n3 的返回值，以及对 n2 不带和带 evenEmpty 时的返回值",
        },
      ).toEqual({ paused: false, nothingNew: false, evenEmpty: true });
    },
  );
}
