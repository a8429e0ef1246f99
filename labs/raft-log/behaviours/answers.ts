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
          en: `Leader n1's log has terms 1, 2, 2, 3. n2 rejected prevLogIndex 3 with conflictIndex ${conflictIndex} and conflictTerm ${conflictTerm}. n1 should resend from where the logs may match. Message to n2`,
          zh: `Leader n1 的日志任期为 1、2、2、3。n2 拒绝了 prevLogIndex 3，conflictIndex 是 ${conflictIndex}，conflictTerm 是 ${conflictTerm}。n1 应从可能一致的位置之后重发。发给 n2 的消息`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "leader.old-rejection",
    { en: "A stale rejection does not interrupt replication", zh: "过时的拒绝不会打断复制" },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.reject("n2", 1, 0, 0);
      lone.ask(1);
      lone.ask(2);
      t.expect(appends(lone.heard("n2")), {
        en: "n2 acknowledged entry 2. Then a stale rejection of entry 1 arrived, and a client sent two operations. n1 should send the second operation without waiting for a response to the first. Messages to n2",
        zh: "n2 确认条目 2 之后，一条针对条目 1 的过时拒绝才到达。随后客户端发来两个操作，n1 不必等第一个操作得到确认，就应发出第二个。发给 n2 的消息",
      }).toContain("after 3 of term 2: 2");
    },
  );

  lab.test(
    "leader.late-commit",
    {
      en: "A follower that responds after the commit is still sent the commit index",
      zh: "条目提交之后才响应的 Follower 也会收到 commitIndex",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      t.expect(commitsIn(lone.acknowledge("n3", 2)), {
        en: "Entry 2 was committed while n3 was being probed. When n3 acknowledges it, n1 should send it the commit index. leaderCommit sent to n3",
        zh: "条目 2 提交时，n3 还处于 probe 状态。n3 确认该条目后，n1 应把 commitIndex 发给它。n3 收到的 leaderCommit",
      }).toContain(2);
      lone.ask(1);
      lone.heard("n3");
      t.expect(commitsIn(lone.acknowledge("n2", 3)), {
        en: "n2's response committed entry 3, so n1 should tell n2. leaderCommit sent to n2",
        zh: "n2 的响应使条目 3 提交，n1 应通知 n2。n2 收到的 leaderCommit",
      }).toContain(3);
      t.expect(commitsIn(lone.heard("n3")), {
        en: "When entry 3 is committed, n1 should tell n3 too. leaderCommit sent to n3",
        zh: "条目 3 提交时，n1 也应通知 n3。n3 收到的 leaderCommit",
      }).toContain(3);
    },
  );

  lab.test(
    "leader.old-answer",
    {
      en: "A response below matchIndex only shows that the follower is alive",
      zh: "低于 matchIndex 的响应只说明 Follower 仍然存活",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.ask(1);
      lone.reject("n2", 3, 2, 2);
      t.expect(appends(lone.acknowledge("n2", 1)), {
        en: "n2 has matchIndex 2 and is being probed with entry 3. A stale acknowledgment of entry 1 arrived. That should end the pause, so n1 probes again. Messages to n2",
        zh: "n2 的 matchIndex 是 2，Leader 正用条目 3 探测它。这时收到对条目 1 的过时确认，n1 应解除暂停，再次探测。发给 n2 的消息",
      }).toContain("after 2 of term 2: 2");
      t.expect(lone.server.progress.get("n2")?.state, {
        en: "A stale acknowledgment should not end probing. State of n2's progress",
        zh: "过时的确认不应结束探测。n2 的进度状态",
      }).toBe("probe");
    },
  );

  lab.test(
    "leader.frees",
    {
      en: "A response frees in-flight slots only for the messages it acknowledges",
      zh: "响应只释放它确认的消息所占的在途名额",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 2, maxEntries: 1 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 4; i++) lone.ask(i);
      t.expect(
        appends(lone.acknowledge("n2", 3)).filter((message) => !message.endsWith("nothing")),
        {
          en: "maxInflight is 2 and maxEntries is 1. Entries 3 and 4 were in flight to n2, with 5 and 6 waiting. n2 acknowledged entry 3, which frees exactly one in-flight slot. Messages to n2",
          zh: "maxInflight 是 2，maxEntries 是 1。条目 3、4 正在发往 n2，5、6 在等待。n2 确认条目 3 后，应只空出一个名额。发给 n2 的消息",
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
          en: "Sending to n3 is paused and n2 has every entry, so sendAppend should send only to n2, and only with evenEmpty. Return values",
          zh: "向 n3 的发送已暂停，n2 已有全部条目，所以 sendAppend 只应在指定 evenEmpty 时向 n2 发送。返回值",
        },
      ).toEqual({ paused: false, nothingNew: false, evenEmpty: true });
    },
  );
}
