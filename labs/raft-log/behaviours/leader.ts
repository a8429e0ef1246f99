import { Lone, appends } from "./lone";
import type { Builder, Context } from "./student";

/** n1 leads in term 2. n2, to which it was replicating, has entry 2, lost entry 3, and rejects what comes after that. */
function rejectedAt3(t: Context): Lone {
  const lone = new Lone(t, { log: [1] });
  lone.lead();
  lone.acknowledge("n2", 2);
  lone.ask(1);
  lone.reject("n2", 3, 2, 2);
  return lone;
}

export function leaderTests(lab: Builder): void {
  lab.test(
    "leader.sends",
    {
      en: "A leader sends each command to all followers, continuing where its last message ended",
      zh: "Leader 把每个命令发给所有 Follower，紧接着上次发出的内容",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      lone.lead();
      t.expect([appends(lone.heard("n2")), appends(lone.heard("n3"))], {
        en: "n1's log has the terms 1, 1. It becomes the leader of term 2 and starts its term with an empty entry. What it sends to n2 and n3",
        zh: "n1 的日志里各条的任期为 1、1，成为任期 2 的 Leader，用一个空条目开始它的任期。发给 n2 和 n3 的内容",
      }).toEqual([["after 2 of term 1: 2"], ["after 2 of term 1: 2"]]);
      lone.acknowledge("n2", 3);
      lone.ask(1);
      lone.ask(2);
      t.expect([appends(lone.heard("n2")), appends(lone.heard("n3"))], {
        en: "n2 acknowledges the entry; then a client sends two operations. n2 must get each of them at once, without a wait for the previous answer, and nothing twice (progress.sent(…) moves nextIndex forward after each message). n3 has not answered yet, so it gets nothing more until the leader knows where its log matches. What n1 sends",
        zh: "n2 确认之后，客户端又请求两个操作。n2 立刻收到每一个，不必等前一个的回复，也没有重复：每次发送之后，progress.sent(…) 会推进 nextIndex。n3 还没有回复过：在知道它的日志从哪里一致之前，一次只发一条消息。n1 发送的内容",
      }).toEqual([["after 3 of term 2: 2", "after 4 of term 2: 2"], []]);
    },
  );

  lab.test(
    "leader.commits",
    {
      en: "A leader commits what a majority has, and tells the others",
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
      t.expect(commits, {
        en: "n1 leads five servers in term 2, and entry 2 is its own. Its commitIndex once n2 has entry 2, and once n3 has it too",
        zh: "n1 在任期 2 领导五台服务器，第 2 条是它自己的。n2 有了第 2 条之后、n3 也有了之后，它的 commitIndex",
      }).toEqual([0, 2]);
      const told = lone
        .heard("n2")
        .flatMap((message) => (message.type === "AppendEntries" ? [message.leaderCommit] : []));
      t.expect(told, {
        en: "The leaderCommit that n2 is sent at that moment, without waiting for a heartbeat",
        zh: "随后立即（不等心跳）发给 n2 的 leaderCommit",
      }).toEqual([2]);
    },
  );

  lab.test(
    "leader.durable",
    {
      en: "A leader counts its own copy only when it is on disk",
      zh: "Leader 自己的条目落盘之后才算数",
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
        en: "n1 and n2, two of three servers, have entry 3. So n1 commits it, tells the others, and crashes. If its own copy was not on disk, n2 has the only one. The terms in n1's log after the restart",
        zh: "三台中的 n1 和 n2 有了第 3 条，于是 n1 提交它、通知所有 Follower，然后崩溃。重启之后日志里的任期：如果它自己那份没有落盘，那就只有 n2 有",
      }).toEqual([1, 2, 2]);
    },
  );

  lab.test(
    "leader.finds",
    {
      en: "A leader finds where a follower's log matches with one message per term, not one per entry",
      zh: "Leader 按任期而不是逐条寻找一致的位置",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], term: 7 });
      lone.lead();
      lone.heard("n2");
      const reject = (prevLogIndex: number, conflictIndex: number, conflictTerm: number) =>
        appends(lone.reject("n2", prevLogIndex, conflictIndex, conflictTerm));
      t.expect(reject(10, 10, 3), {
        en: "n1 leads in term 8 with the terms 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8. n2's log has the terms 1, 1, 1, 2, 2, 2, 3, 3, 3, 3. n2 rejects entry 10 and says that its own entry 10 is from term 3. What n1 sends next",
        zh: "n1 在任期 8 领导，日志里各条的任期为 1、1、1、4、4、5、5、6、6、6、8。n2 的日志里各条的任期为 1、1、1、2、2、2、3、3、3、3：它拒绝了第 10 条，并回复自己的第 10 条任期为 3。n1 接下来发送的内容",
      }).toEqual(["after 3 of term 1: 4, 4, 5, 5, 6, 6, 6, 8"]);
      t.expect(reject(10, 10, 3), {
        en: "The same rejection arrives again. It is outdated now, so n1 must not send anything",
        zh: "同样的拒绝再来一次，已经过时：什么也不发送",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.resends",
    { en: "Lost messages are sent again", zh: "途中丢失的条目会重新发送" },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.acknowledge("n2", 2);
      lone.ask(1);
      lone.heard("n2");
      const sent: string[][] = [appends(lone.acknowledge("n2", 2))];
      sent.push(appends(lone.reject("n2", 3, 2, 2)));
      t.expect(sent, {
        en: "Entry 3 was sent to n2 and got lost. In its answer to a heartbeat n2 confirms only entry 2. So the leader sends an empty message with prevLogIndex 3; n2 rejects it; the leader sends the entry again. What n1 sends",
        zh: "第 3 条发给 n2，途中丢失。n2 回复心跳：仍是 2。Leader 用不带条目的消息询问第 3 条；n2 没有；Leader 重新发送。n1 发送的内容",
      }).toEqual([["after 3 of term 2: nothing"], ["after 2 of term 2: 2"]]);
      lone.acknowledge("n2", 3);
      t.expect(appends(lone.acknowledge("n2", 3)), {
        en: "n2 now has all entries, and answers another heartbeat. What it is sent: nothing, because every message would only lead to another answer",
        zh: "n2 已有全部条目，又回复了一次心跳。发给它的内容：它什么也不缺，再发一条只会换来又一条回复",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.resends-full",
    {
      en: "If all messages under way are lost, the leader tries again",
      zh: "在途消息已满又全部丢失时，仍会再次尝试",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 2 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 3; i++) lone.ask(i);
      lone.heard("n2");
      t.expect(appends(lone.acknowledge("n2", 2)), {
        en: "maxInflight is 2. Entries 3 and 4 were sent to n2 and both got lost; entry 5 has to wait. In its answer to a heartbeat n2 confirms only entry 2. That must end the wait, or neither of the two would ever send anything again: the leader sends an empty message with prevLogIndex 4. What n1 sends",
        zh: "maxInflight 为 2：第 3、4 条已发给 n2，两条消息都丢了；第 5 条在等待。n2 回复心跳：仍是 2。暂停就此结束：Leader 用不带条目的消息询问第 4 条。否则双方会一直等下去。n1 发送的内容",
      }).toEqual(["after 4 of term 2: nothing"]);
    },
  );

  lab.test(
    "leader.alone",
    {
      en: "In a cluster of one, the leader commits on its own",
      zh: "只有一台服务器的集群自己就能提交",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], others: [] });
      lone.server.campaign();
      lone.settle();
      lone.ask(1);
      t.expect(lone.server.commitIndex, {
        en: "n1 is the only server. It becomes the leader, starts its term with entry 2, and gets an operation from a client (entry 3). Its own copy is a majority, and no answer will ever arrive. commitIndex",
        zh: "n1 是唯一的服务器；它成为 Leader，用第 2 条开始任期，客户端请求一个操作，即第 3 条。commitIndex：它自己那份就是多数，也不会有任何回复到来",
      }).toBe(3);
    },
  );

  lab.test(
    "leader.probes",
    {
      en: "After a rejection, a follower gets one message at a time",
      zh: "被拒绝之后，一次只发一条消息",
    },
    (t) => {
      const lone = rejectedAt3(t);
      lone.ask(2);
      t.expect(appends(lone.heard("n2")), {
        en: "Entry 3 to n2 was lost. n2 rejects what comes after it, and entry 3 is sent again. Before n2 answers, a client sends another operation. n2 must get nothing yet: the leader is probing again (becomeProbe), and one message is under way. What n2 is sent",
        zh: "第 3 条在发往 n2 的途中丢失，n2 拒绝了它之后的内容，Leader 重新发送第 3 条。n2 回复之前，客户端又请求一个操作。发给 n2 的内容：没有，因为 Leader 又回到探测状态（becomeProbe），已有一条消息在途",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.streams-again",
    {
      en: "An answer at matchIndex ends the probing",
      zh: "探测时收到恰好在 matchIndex 处的确认，探测就结束",
    },
    (t) => {
      const lone = rejectedAt3(t);
      lone.acknowledge("n2", 2);
      lone.ask(2);
      t.expect(appends(lone.heard("n2")), {
        en: "n2, with matchIndex 2, has rejected what comes after entry 3 and is being probed. Now it confirms entries up to 2. matchIndex stays the same, but the leader knows where the logs match. A client sends another operation (entry 4), and n2 must get it at once, before it has answered about entry 3. What n2 is sent",
        zh: "n2 的 matchIndex 为 2，它拒绝了第 3 条之后的内容，正在被探测。它回复一致到 2：虽然没有新进展，但已经能确定两份日志一致到哪里。客户端又请求一个操作，即第 4 条：不必等 n2 就第 3 条的回复，应当立刻发给它。发给 n2 的内容",
      }).toEqual(["after 3 of term 2: 2"]);
    },
  );

  lab.test(
    "leader.window",
    {
      en: "At most maxInflight messages are under way to a follower, each with at most maxEntries entries",
      zh: "发往一个 Follower 的在途消息不超过 maxInflight 条，每条不超过 maxEntries 个条目",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 3, maxEntries: 2 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 9; i++) lone.ask(i);
      const first = appends(lone.heard("n2"));
      const then = appends(lone.acknowledge("n2", 5));
      t.expect([first, then], {
        en: "maxInflight is 3, maxEntries is 2. A client sends nine operations, entries 3 to 11. What n2 is sent before it answers, and after it has acknowledged entries 3 to 5. Both times, use the whole limit",
        zh: "maxInflight 为 3、maxEntries 为 2：客户端请求九个操作，即第 3 到 11 条。n2 回复之前收到的内容，以及它确认第 3 到 5 条之后收到的内容：允许在途多少，就一次发多少",
      }).toEqual([
        ["after 2 of term 2: 2", "after 3 of term 2: 2", "after 4 of term 2: 2"],
        ["after 5 of term 2: 2, 2", "after 7 of term 2: 2, 2", "after 9 of term 2: 2, 2"],
      ]);
    },
  );
}
