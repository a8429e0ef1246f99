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

export function repairTests(lab: Builder): void {
  lab.test(
    "leader.finds",
    {
      en: "A leader skips back a whole term per rejection, not one entry",
      zh: "Leader 按任期而不是逐条寻找一致的位置",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], term: 7 });
      lone.lead();
      lone.heard("n2");
      const reject = (prevLogIndex: number, conflictIndex: number, conflictTerm: number) =>
        appends(lone.reject("n2", prevLogIndex, conflictIndex, conflictTerm));
      t.expect(reject(10, 10, 3), {
        en: "Leader n1's log has terms 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8. n2 rejected prevLogIndex 10 with conflictIndex 10 and conflictTerm 3. n1 should skip its entries with a term above 3 and resend from entry 4. Messages to n2",
        zh: "Leader n1 的日志任期为 1、1、1、4、4、5、5、6、6、6、8。n2 拒绝了 prevLogIndex 10，conflictIndex 是 10，conflictTerm 是 3。n1 应跳过任期大于 3 的条目，从条目 4 开始重发。发给 n2 的消息",
      }).toEqual(["after 3 of term 1: 4, 4, 5, 5, 6, 6, 6, 8"]);
      t.expect(reject(10, 10, 3), {
        en: "The same rejection arrived again. It is stale now, so n1 should send nothing",
        zh: "同一条拒绝再次到达。它已经过时，n1 不应发送消息",
      }).toEqual([]);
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
        en: "n2 rejected a message because entry 3 was lost, and n1 resent the entry. Then a client sent another operation. n1 should be probing again, so it should wait for n2's response before sending more. Messages to n2",
        zh: "条目 3 丢失，n2 因此拒绝了后续消息，n1 重发了该条目。随后客户端又发来一个操作。n1 应已回到 probe 状态，收到 n2 的响应之前不应再发送。发给 n2 的消息",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.streams-again",
    {
      en: "An acknowledgment exactly at matchIndex ends probing",
      zh: "确认的索引恰好等于 matchIndex 时，探测结束",
    },
    (t) => {
      const lone = rejectedAt3(t);
      lone.acknowledge("n2", 2);
      lone.ask(2);
      t.expect(appends(lone.heard("n2")), {
        en: "n2 had matchIndex 2 and was being probed when it acknowledged entry 2. That shows where the logs match, so probing should end and the next operation (entry 4) should go out immediately. Messages to n2",
        zh: "n2 的 matchIndex 是 2，在探测期间又确认了条目 2。这已经说明日志在哪里一致，所以探测应当结束，下一个操作（条目 4）应立即发出。发给 n2 的消息",
      }).toEqual(["after 3 of term 2: 2"]);
    },
  );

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
}

export function lostMessageTests(lab: Builder): void {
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
        en: "Entry 3 was lost on its way to n2, so n2's heartbeat response acknowledged only entry 2. n1 should send an empty message with prevLogIndex 3, and resend the entry when n2 rejects that. Messages to n2 in each step",
        zh: "发给 n2 的条目 3 丢失了，n2 的心跳响应只确认到条目 2。n1 应先发一条 prevLogIndex 为 3 的空消息，被 n2 拒绝后再重发条目。每一步发给 n2 的消息",
      }).toEqual([["after 3 of term 2: nothing"], ["after 2 of term 2: 2"]]);
      lone.acknowledge("n2", 3);
      t.expect(appends(lone.acknowledge("n2", 3)), {
        en: "n2 has every entry and responded to another heartbeat. n1 should send nothing, or the two would exchange messages forever. Messages to n2",
        zh: "n2 已有全部条目，又响应了一次心跳。n1 不应再发消息，否则双方会无休止地互发。发给 n2 的消息",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.resends-full",
    {
      en: "The leader retries when all in-flight messages are lost",
      zh: "在途消息达到上限且全部丢失时，Leader 仍会重试",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], maxInflight: 2 });
      lone.lead();
      lone.acknowledge("n2", 2);
      for (let i = 1; i <= 3; i++) lone.ask(i);
      lone.heard("n2");
      t.expect(appends(lone.acknowledge("n2", 2)), {
        en: "maxInflight is 2, and the messages with entries 3 and 4 were both lost. n2's heartbeat response acknowledged only entry 2. To avoid waiting forever, n1 should unpause and send an empty message with prevLogIndex 4. Messages to n2",
        zh: "maxInflight 是 2，带有条目 3、4 的两条消息都丢了。n2 的心跳响应只确认到条目 2。n1 应解除暂停，发送一条 prevLogIndex 为 4 的空消息，否则会一直等下去。发给 n2 的消息",
      }).toEqual(["after 4 of term 2: nothing"]);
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
}
