import type { RaftMessage } from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { Lone, appends, appendsWithEntries } from "./lone";
import type { Builder } from "./student";

const commitsIn = (messages: readonly RaftMessage[]): number[] =>
  messages.flatMap((message) => (message.type === "AppendEntries" ? [message.leaderCommit] : []));

/** These tests send the leader only acknowledgments with progress. */
export function replicateTests(lab: Builder): void {
  lab.test(
    "leader.sends",
    {
      en: "A leader sends each command to all followers, continuing where its last message ended",
      zh: "Leader 把每个命令发给所有 Follower，紧接着上次发出的内容",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      lone.lead();
      t.expect(
        { n2: appends(lone.heard("n2")), n3: appends(lone.heard("n3")) },
        {
          en: "n1's log had terms 1, 1 when it became leader in term 2. It should send its new empty entry to both followers. Messages sent",
          zh: "n1 的日志任期为 1、1，随后成为任期 2 的 Leader。它应把新追加的空条目发给两个 Follower。发出的消息",
        },
      ).toEqual({ n2: ["after 2 of term 1: 2"], n3: ["after 2 of term 1: 2"] });
      lone.acknowledge("n2", 3);
      lone.ask(1);
      lone.ask(2);
      t.expect(
        { n2: appends(lone.heard("n2")), n3: appends(lone.heard("n3")) },
        {
          en: "n2 acknowledged the empty entry, then a client sent two operations. n2 should get each one immediately and only once. n3 has not responded to its probe, so it should get nothing. Messages sent",
          zh: "n2 确认空条目之后，客户端发来两个操作。每个操作都应立即发给 n2，且只发一次。n3 还没有响应探测，不应再收到消息。发出的消息",
        },
      ).toEqual({ n2: ["after 3 of term 2: 2", "after 4 of term 2: 2"], n3: [] });
    },
  );

  lab.test(
    "leader.commits",
    {
      en: "A leader commits an entry once a majority has it, and notifies the followers",
      zh: "多数服务器都有的条目，Leader 就提交，并通知所有 Follower",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], others: ["n2", "n3", "n4", "n5"] });
      lone.lead();
      const commits = [];
      for (const name of ["n2", "n3"]) {
        for (const other of lone.others.keys()) lone.heard(other);
        lone.acknowledge(name, 2);
        commits.push(lone.server.commitIndex);
      }
      expectEach(
        t,
        commits,
        {
          en: "n1 leads a cluster of five in term 2. n2 acknowledged entry 2, then n3 did. Only the second acknowledgment makes a majority",
          zh: "n1 是任期 2 的 Leader，集群有五台服务器。n2、n3 先后确认条目 2，第二次确认才构成多数派",
        },
        numberCases(2, {
          en: "commitIndex after acknowledgment #",
          zh: "第 # 次确认之后的 commitIndex",
        }),
      ).toEqual([0, 2]);
      t.expect(commitsIn(lone.heard("n2")), {
        en: "n1 should announce the commit without waiting for a heartbeat. leaderCommit sent to n2",
        zh: "n1 应立即通知提交，不必等心跳。n2 收到的 leaderCommit",
      }).toContain(2);
    },
  );

  lab.test(
    "leader.durable",
    {
      en: "A leader counts its own copy only when it is on disk",
      zh: "Leader 自己的条目落盘之后才计入副本数",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.ask(1);
      lone.crashAfter = (message) => message.type === "AppendEntries" && message.leaderCommit >= 3;
      lone.acknowledge("n2", 3);
      lone.restart();
      t.expect(lone.terms, {
        en: "n1 committed entry 3 by counting its own copy and n2's, then crashed. It should have synced its copy before counting it. Terms in its log after the restart",
        zh: "n1 凭自己和 n2 的两份副本提交了条目 3，随后崩溃。它应先让自己的副本落盘，再计入副本数。重启后日志中的任期",
      }).toEqual([1, 2, 2]);
    },
  );

  lab.test(
    "leader.window",
    {
      en: "A follower has at most maxInflight messages in flight, each with at most maxEntries entries",
      zh: "发往一个 Follower 的在途消息不超过 maxInflight 条，每条不超过 maxEntries 个条目",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 3, maxEntries: 2 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 9; i++) lone.ask(i);
      const first = appends(lone.heard("n2"));
      const then = appends(lone.acknowledge("n2", 5));
      t.expect(first, {
        en: "maxInflight is 3, and a client sent nine operations (entries 3 to 11). n1 should stop sending once three messages are in flight. Messages to n2",
        zh: "maxInflight 为 3，客户端发来九个操作（条目 3 到 11）。在途消息达到三条后，n1 应停止发送。发给 n2 的消息",
      }).toEqual(["after 2 of term 2: 2", "after 3 of term 2: 2", "after 4 of term 2: 2"]);
      t.expect(then, {
        en: "n2 acknowledged entries 3 to 5, which frees all three in-flight slots. n1 should fill them with entries 6 to 11, at most maxEntries (2) in each message. Messages to n2",
        zh: "n2 确认了条目 3 到 5，三个在途名额都已释放。n1 应用条目 6 到 11 填满它们，每条消息最多 maxEntries（2）个。发给 n2 的消息",
      }).toEqual(["after 5 of term 2: 2, 2", "after 7 of term 2: 2, 2", "after 9 of term 2: 2, 2"]);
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
      t.expect(appendsWithEntries(lone.acknowledge("n2", 3)), {
        en: "maxInflight is 2 and maxEntries is 1. Entries 3 and 4 were in flight to n2, with 5 and 6 waiting. n2 acknowledged entry 3, which frees exactly one in-flight slot. Messages to n2",
        zh: "maxInflight 是 2，maxEntries 是 1。条目 3、4 正在发往 n2，5、6 在等待。n2 确认条目 3 后，应只空出一个名额。发给 n2 的消息",
      }).toEqual(["after 4 of term 2: 2"]);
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

  lab.test(
    "commit.own-term",
    {
      en: "Entries from earlier terms are committed only together with an entry from the leader's own term",
      zh: "以前任期的条目不能按副本数提交，只能随 Leader 自己任期的条目一起提交",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 2], term: 3, others: ["n2", "n3", "n4", "n5"] });
      lone.lead();
      const commits = [];
      for (const [name, index] of [
        ["n2", 2],
        ["n3", 2],
        ["n2", 3],
        ["n3", 3],
      ] as const) {
        lone.acknowledge(name, index);
        commits.push(lone.server.commitIndex);
      }
      expectEach(
        t,
        commits,
        {
          en: "n1 leads a cluster of five in term 4, and its log has terms 1, 2, 4. n2 and n3 acknowledged entry 2, then both acknowledged entry 3. Entry 2 is from an earlier term, so nothing should commit until a majority has entry 3",
          zh: "n1 是任期 4 的 Leader，集群有五台服务器，日志任期为 1、2、4。n2、n3 先后确认条目 2，再先后确认条目 3。条目 2 属于旧任期，所以多数派拥有条目 3 之前不应提交",
        },
        numberCases(4, {
          en: "commitIndex after acknowledgment #",
          zh: "第 # 次确认之后的 commitIndex",
        }),
      ).toEqual([0, 0, 0, 3]);
    },
  );
}
