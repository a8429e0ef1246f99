import { everyCommandWaits } from "./early-answer";
import { Lone, appends } from "./lone";
import type { Builder, Context } from "./student";

export function proposeTests(lab: Builder): void {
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
        en: "n1 is the only server, and a client sent it an operation (entry 3). Its own copy is a majority, so propose should commit the entry. commitIndex",
        zh: "n1 是唯一的服务器，客户端发来一个操作（条目 3）。它自己的副本就是多数派，所以 propose 应直接提交。commitIndex",
      }).toBe(3);
    },
  );

  lab.test(
    "leader.alone-durable",
    {
      en: "An entry that a single server has committed survives a crash",
      zh: "单台服务器提交的条目，崩溃之后仍然在",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], others: [] });
      lone.server.campaign();
      lone.settle();
      lone.ask(1);
      lone.handle.crash();
      lone.restart();
      t.expect(lone.terms, {
        en: "n1 is the only server, and had one entry from term 1. As the leader of term 2, it committed its empty entry and a client's operation, and then crashed. It should have synced both. Terms in its log after the restart",
        zh: "n1 是唯一的服务器，原有一个任期 1 的条目。它作为任期 2 的 Leader 提交了空条目和客户端的一个操作，随后崩溃。这两个条目都应已落盘。重启后日志中的任期",
      }).toEqual([1, 2, 2]);

      lone.server.campaign();
      lone.settle();
      lone.handle.crash();
      lone.restart();
      t.expect(lone.terms, {
        en: "n1 then led term 3, committed only its empty entry, whose command is null, and crashed again. That entry should survive too. Terms in its log after the restart",
        zh: "随后 n1 成为任期 3 的 Leader，只提交了 command 为 null 的空条目，就再次崩溃。这个条目同样不能丢失。重启后日志中各条目的任期",
      }).toEqual([1, 2, 2, 3]);
    },
  );

  lab.test(
    "leader.not-alone",
    {
      en: "In a cluster of three, each command waits in the log for a follower's copy",
      zh: "三台服务器的集群里，每条命令都要写入日志，等待 Follower 的副本",
    },
    (t) => {
      const lone = new Lone(t, { log: [1] });
      lone.lead();
      lone.ask(1);
      t.expect(lone.server.commitIndex, {
        en: "n1 leads three servers, and a client sent it an operation. No follower has acknowledged anything, so propose should commit nothing yet. commitIndex",
        zh: "n1 是三台服务器的 Leader，客户端发来一个操作。还没有 Follower 确认任何条目，所以 propose 不应提交。commitIndex",
      }).toBe(0);
      expectEveryCommandLogged(t);
    },
  );
}

/** Each kind of operation, and a retry, becomes an entry and gets no response before it is committed. */
function expectEveryCommandLogged(t: Context): void {
  const lone = new Lone(t);
  const term = lone.lead();
  const put = { op: "put", key: "x", value: "A" } as const;
  for (const [what, sequence, operation] of [
    [{ en: "put(x, A)", zh: " put(x, A)" }, 1, put],
    [{ en: "a retry of put(x, A)", zh: " put(x, A) 的重试" }, 1, put],
    [{ en: "get(x)", zh: " get(x)" }, 2, { op: "get", key: "x" }],
    [{ en: "append(x, B)", zh: " append(x, B)" }, 3, { op: "append", key: "x", value: "B" }],
  ] as const) {
    const index = lone.server.log.lastIndex + 1;
    lone.client.send("n1", { type: "ClientRequest", sequence, operation });
    lone.settle();
    t.expect(lone.answers(), {
      en: `A client sent ${what.en} to the leader of three servers, which answered before any follower had the entry. ${everyCommandWaits.en} Client responses`,
      zh: `客户端向三台服务器的 Leader 发送了${what.zh}，还没有 Follower 收到这个条目，Leader 就回复了。${everyCommandWaits.zh}客户端收到的回复`,
    }).toEqual([]);
    t.expect(lone.server.log.slice(index), {
      en: `A client sent ${what.en}. propose should append the command unchanged, as the log's next entry. New entries`,
      zh: `客户端发送了${what.zh}。propose 应把命令原样追加为日志的下一个条目。新增的条目`,
    }).toEqual([{ index, term, command: { client: "client", sequence, operation } }]);
  }
}

export function sendTests(lab: Builder): void {
  lab.test(
    "leader.first-message",
    {
      en: "A new leader sends its empty entry to all followers, and waits for their responses",
      zh: "新 Leader 把空条目发给所有 Follower，然后等待响应",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      lone.lead();
      for (const name of ["n2", "n3"]) {
        t.expect(appends(lone.heard(name)), {
          en: `n1's log had terms 1, 1 when it became leader in term 2. propose should send the new empty entry to every follower, with server.broadcastAppend(). Messages to ${name}`,
          zh: `n1 的日志任期为 1、1，随后成为任期 2 的 Leader。propose 应通过 server.broadcastAppend() 把新的空条目发给每个 Follower。发给 ${name} 的消息`,
        }).toEqual(["after 2 of term 1: 2"]);
      }
      lone.ask(1);
      t.expect(appends(lone.heard("n2")), {
        en: "A client sent an operation before n2 had responded. Sending to n2 is paused until then, so it should get nothing yet. Messages to n2",
        zh: "n2 还没有响应，客户端又发来一个操作。在它响应之前发送是暂停的，所以它不应收到消息。发给 n2 的消息",
      }).toEqual([]);
    },
  );

  lab.test(
    "leader.batches",
    {
      en: "sendAppend sends at most maxEntries entries, and an empty message only with evenEmpty",
      zh: "sendAppend 每次最多发送 maxEntries 个条目，只有指定 evenEmpty 才发空消息",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1], maxEntries: 2 });
      lone.lead();
      lone.replicateFrom("n2", 1);
      const sent = [1, 2].flatMap(() => lone.sendAppend("n2", false).sent);
      t.expect(sent, {
        en: "Leader n1's log has terms 1, 1, 1, 2, and maxEntries is 2. n2 has entry 1 and is in the replicate state. Two calls of sendAppend should send it the other entries. Messages to n2",
        zh: "Leader n1 的日志任期为 1、1、1、2，maxEntries 是 2。n2 已有条目 1，处于 replicate 状态。调用两次 sendAppend，应把其余的条目发给它。发给 n2 的消息",
      }).toEqual(["after 1 of term 1: 1, 1", "after 3 of term 1: 2"]);
      t.expect(lone.sendAppend("n2", false), {
        en: "All entries have been sent to n2. Without evenEmpty, sendAppend should send nothing, and return false",
        zh: "所有条目都已发给 n2。没有指定 evenEmpty 时，sendAppend 不应发送消息，并应返回 false",
      }).toEqual({ returned: false, sent: [] });
      t.expect(lone.sendAppend("n2", true), {
        en: "All entries have been sent to n2. With evenEmpty, sendAppend should send an empty message, and return true",
        zh: "所有条目都已发给 n2。指定了 evenEmpty 时，sendAppend 应发送一条空消息，并返回 true",
      }).toEqual({ returned: true, sent: ["after 4 of term 2: nothing"] });
    },
  );

  lab.test(
    "leader.full",
    {
      en: "While progress.isFull is true, a message carries no entries",
      zh: "progress.isFull 为 true 时，消息不带条目",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1], maxEntries: 1, maxInflight: 1 });
      lone.lead();
      const progress = lone.replicateFrom("n2", 1);
      lone.sendAppend("n2", false);
      progress.paused = false;
      t.expect(lone.sendAppend("n2", true).sent, {
        en: "maxInflight is 1, and entry 2 is in flight to n2, so progress.isFull is true. The test ended the pause, and called sendAppend with evenEmpty. Messages to n2",
        zh: "maxInflight 是 1，条目 2 正在发往 n2，所以 progress.isFull 为 true。测试解除了暂停，并以 evenEmpty 调用 sendAppend。发给 n2 的消息",
      }).toEqual(["after 2 of term 1: nothing"]);
    },
  );
}
