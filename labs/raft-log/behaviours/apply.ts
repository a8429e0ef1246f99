import type { KeyValueCommand, KeyValueOperation } from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { everyCommandWaits } from "./early-answer";
import { Lone, entries } from "./lone";
import { inheritedNames } from "./names";
import type { Builder, Context } from "./student";

export function storeTests(lab: Builder): void {
  lab.test(
    "kv.operations",
    { en: "get, put and append work as described", zh: "get、put、append 的结果正确" },
    (t) => {
      const apply = storeOf(t);
      const answers = [
        apply("a", 1, { op: "get", key: "x" }),
        apply("a", 2, { op: "put", key: "x", value: "1" }),
        apply("b", 1, { op: "append", key: "x", value: "2" }),
        apply("a", 3, { op: "get", key: "x" }),
        apply("b", 2, { op: "get", key: "y" }),
      ];
      expectEach(
        t,
        answers,
        {
          en: "The test ran: get(x), put(x, 1), append(x, 2), get(x), get(y). Only the second get(x) should return a nonempty value",
          zh: "测试依次执行 get(x)、put(x, 1)、append(x, 2)、get(x)、get(y)。只有第二次 get(x) 应返回非空值",
        },
        numberCases(5, { en: "Result of operation #", zh: "第 # 个操作的结果" }),
      ).toEqual(["", "", "", "12", ""]);
      t.expect(storeOf(t).empty(), {
        en: "Applying an entry with a null command should return an empty string",
        zh: "应用命令为 null 的条目，应返回空字符串",
      }).toBe("");
      t.expect(apply("a", 4, { op: "put", key: "x", value: "" }), {
        en: "x was 12, and the test put an empty string into it. A put should return an empty string",
        zh: "x 原来是 12，测试向它写入了空字符串。put 应返回空字符串",
      }).toBe("");
      apply("a", 5, { op: "append", key: "y", value: "3" });
      t.expect(
        { x: apply("a", 6, { op: "get", key: "x" }), y: apply("a", 7, { op: "get", key: "y" }) },
        {
          en: "The test put an empty string into x and appended 3 to the new key y. Stored values",
          zh: "测试向 x 写入空字符串，又向新的 key y 追加 3。存储的值",
        },
      ).toEqual({ x: "", y: "3" });
      t.expect(apply("a", 8, { op: "get", key: "y" }), {
        en: "y is 3, and the test read it a second time. A get should not change the value",
        zh: "y 的值是 3，测试又读了一次。get 不应改变值",
      }).toBe("3");
    },
  );

  lab.test(
    "kv.any-key",
    {
      en: "Any string can be a key, even the name of a property that all objects have",
      zh: "任何字符串都可以做 key，即使与所有对象都有的属性同名",
    },
    (t) => {
      for (const key of inheritedNames) {
        const apply = storeOf(t);
        t.expect(apply("a", 1, { op: "get", key }), {
          en: `The key "${key}" was never written, so get should return an empty string. A plain object inherits a property with this name, and a Map does not`,
          zh: `key“${key}”从未写入过，get 应返回空字符串。普通对象会继承同名的属性，Map 则不会`,
        }).toBe("");
        apply("a", 2, { op: "append", key, value: "A" });
        t.expect(apply("a", 3, { op: "get", key }), {
          en: `The test appended A to the new key "${key}". Its value`,
          zh: `测试向新的 key“${key}”追加了 A。它的值`,
        }).toBe("A");
      }
    },
  );

  lab.test(
    "apply.in-order",
    {
      en: "Committed entries are applied in order, once each",
      zh: "已提交的条目依次应用，每条一次",
    },
    (t) => {
      const lone = new Lone(t);
      const applied: number[] = [];
      const send = (from: number, terms: readonly number[], leaderCommit: number) => {
        lone.append({
          prevLogIndex: from - 1,
          prevLogTerm: from === 1 ? 0 : 2,
          entries: entries(terms, from),
          leaderCommit,
        });
        applied.push(lone.server.lastApplied);
      };
      send(1, [2, 2, 2], 0);
      send(4, [], 2);
      send(4, [2], 2);
      send(5, [], 4);
      lone.expectRules();
      expectEach(
        t,
        applied,
        {
          en: "n1 received four messages: one with three entries, one with leaderCommit 2, one with a fourth entry, and one with leaderCommit 4. It should apply only committed entries",
          zh: "n1 依次收到四条消息，分别带有三个条目、leaderCommit 2、第四个条目、leaderCommit 4。它应当只应用已提交的条目",
        },
        numberCases(4, { en: "lastApplied after message #", zh: "第 # 条消息之后的 lastApplied" }),
      ).toEqual([0, 2, 2, 4]);
      const value = lone.server.machine.apply({
        index: 5,
        term: 2,
        command: { client: "reader", sequence: 1, operation: { op: "get", key: "x" } },
      });
      t.expect(value, {
        en: "Each of the four entries puts its own index into x, so entry 4 should win. Value of x",
        zh: "四个条目各自把自己的索引写入 x，最后生效的应是条目 4。x 的值",
      }).toBe("4");
    },
  );

  lab.test(
    "apply.many",
    {
      en: "One call applies all committed entries, however many there are",
      zh: "无论有多少已提交的条目，一次调用就全部应用",
    },
    (t) => {
      const lone = new Lone(t);
      lone.append({ entries: entries(Array<number>(130).fill(2)), leaderCommit: 129 });
      lone.expectRules();
      t.expect(lone.server.lastApplied, {
        en: "One message brought n1 130 entries, and committed 129 of them. lastApplied",
        zh: "一条消息给 n1 带来 130 个条目，并提交了其中的 129 个。lastApplied",
      }).toBe(129);
    },
  );

  lab.test(
    "apply.answers",
    {
      en: "A client gets its response only after its operation is applied",
      zh: "操作应用之后才回复客户端，不能提前",
    },
    (t) => {
      const lone = new Lone(t);
      lone.lead();
      lone.acknowledge("n2", 1);
      t.expect(lone.server.lastApplied, {
        en: "Leader n1 committed entry 1, the empty entry that starts its term. It should be applied like any other entry. lastApplied",
        zh: "Leader n1 提交了条目 1，即它上任时追加的空条目。空条目同样需要应用。lastApplied",
      }).toBe(1);
      lone.ask(1);
      const before = lone.answers();
      lone.acknowledge("n2", 2);
      t.expect(before, {
        en: "n1 leads a cluster of three, and a client appended to x (entry 2). No follower has acknowledged it, so the client should get no response yet",
        zh: "n1 是三节点集群的 Leader，客户端向 x 追加了内容（条目 2）。还没有 Follower 确认它，客户端不应收到响应",
      }).toEqual([]);
      t.expect(lone.answers(), {
        en: "n2's acknowledgment committed the client's entry. Its result should go to server.answer, which responds to the client. Client responses",
        zh: "n2 的确认提交了客户端的条目。结果应交给 server.answer，由它回复客户端。客户端收到的响应",
      }).toEqual([{ type: "ClientResponse", sequence: 1, ok: true, value: "" }]);

      lone.ask(2);
      lone.append({ term: 3, prevLogIndex: 3, prevLogTerm: 2, leaderCommit: 3 });
      t.expect(lone.answers(), {
        en: "n1 appended the client's next operation as entry 3, and was then deposed. The new leader committed that entry. A follower's results should go to server.answer too. Client responses",
        zh: "n1 把客户端的下一个操作追加为条目 3，随后退位。新的 Leader 提交了这个条目。Follower 的执行结果同样要交给 server.answer。客户端收到的回复",
      }).toEqual([{ type: "ClientResponse", sequence: 2, ok: true, value: "" }]);
    },
  );

  lab.test(
    "apply.values",
    {
      en: "When several entries commit at once, each request gets its own result",
      zh: "一次提交多个条目时，每个请求得到的是自己那个条目的结果",
    },
    (t) => {
      const lone = new Lone(t);
      lone.lead();
      lone.acknowledge("n2", 1);
      lone.ask(1, "A");
      lone.client.send("n1", {
        type: "ClientRequest",
        sequence: 2,
        operation: { op: "get", key: "x" },
      });
      lone.ask(3, "B");
      const [early] = lone.answers();
      if (early) {
        const request = ["append(x, A)", "get(x)", "append(x, B)"][early.sequence - 1];
        t.fail({
          en: `A client sent append(x, A), get(x) and append(x, B). n1 answered ${request} at once, before any of them was committed. ${everyCommandWaits.en}`,
          zh: `客户端发来 append(x, A)、get(x)、append(x, B)。三者都还没有提交，n1 就回复了 ${request}。${everyCommandWaits.zh}`,
        });
      }

      lone.acknowledge("n2", 4);
      lone.expectRules();
      t.expect(
        lone.answers().map((answer) => (answer.ok ? answer.value : "refused")),
        {
          en: "A client sent append(x, A), get(x) and append(x, B), and one response from n2 committed all three. Each request should get its own entry's result. Results in order",
          zh: "客户端发来 append(x, A)、get(x)、append(x, B)，n2 的一个响应使三者同时提交。每个请求应得到对应条目的结果。各次的结果",
        },
      ).toEqual(["", "A", ""]);
    },
  );
}

export function retryTests(lab: Builder): void {
  lab.test(
    "kv.once",
    {
      en: "A retried operation returns the same result without being executed again",
      zh: "重试的操作返回相同的结果，但不再执行",
    },
    (t) => {
      const apply = storeOf(t);
      apply("a", 1, { op: "append", key: "x", value: "A" });
      apply("a", 1, { op: "append", key: "x", value: "A" });
      apply("b", 1, { op: "append", key: "x", value: "B" });
      apply("a", 1, { op: "append", key: "x", value: "A" });
      t.expect(apply("a", 2, { op: "get", key: "x" }), {
        en: 'Client "a" appended "A" to key x with sequence number 1, and retried both before and after client "b" appended "B". The retries should not be executed. Value of x',
        zh: "客户端 a 以序号 1 向 x 追加 A，并在客户端 b 追加 B 的前后各重试一次。重试不应再次执行。x 的值",
      }).toBe("AB");
    },
  );

  lab.test(
    "kv.many-clients",
    {
      en: "A client's retry is recognized, however many other clients came in between",
      zh: "无论中间来过多少别的客户端，重试都能被识别",
    },
    (t) => {
      const apply = storeOf(t);
      const append = { op: "append", key: "x", value: "A" } as const;
      apply("a", 1, append);
      for (let i = 0; i < 1_100; i++) apply(`client-${i}`, 1, { op: "get", key: "y" });
      apply("a", 1, append);
      t.expect(apply("b", 1, { op: "get", key: "x" }), {
        en: 'Client "a" appended "A" to x, and retried after 1100 other clients had each run an operation. The retry should not be executed. Value of x',
        zh: "客户端 a 向 x 追加了 A，等另外 1100 个客户端各执行一个操作之后又重试了一次。重试不应被执行。x 的值",
      }).toBe("A");
    },
  );

  lab.test(
    "kv.older",
    {
      en: "An operation older than the client's last one is not executed",
      zh: "比客户端最近一次操作更早的操作不会执行",
    },
    (t) => {
      const apply = storeOf(t);
      const append = (sequence: number, value: string) =>
        apply("a", sequence, { op: "append", key: "x", value });
      append(9, "A");
      append(10, "B");
      append(9, "A");
      append(10, "B");
      apply("a", 12, { op: "get", key: "x" });
      apply("a", 11, { op: "put", key: "x", value: "C" });
      t.expect(apply("b", 1, { op: "get", key: "x" }), {
        en: 'Client "a" appended A (sequence 9) and B (sequence 10) to x, and both operations arrived twice. Then its get (sequence 12) arrived before its put of C (sequence 11). The duplicates and the late put should be ignored. Value of x',
        zh: "客户端 a 追加了 A（序号 9）和 B（10），两个操作都到达了两次。随后它的 get（12）先于 put C（11）到达。重复的操作和迟到的 put 都不应执行。x 的值",
      }).toBe("AB");
      t.expect(apply("a", 12, { op: "get", key: "x" }), {
        en: "A retried get should return the same value",
        zh: "重试的 get 应返回相同的值",
      }).toBe("AB");
    },
  );

  lab.test(
    "kv.any-client",
    {
      en: "A client's operation is executed once, whatever the client is called",
      zh: "无论客户端叫什么名字，它的操作都恰好执行一次",
    },
    (t) => {
      for (const client of inheritedNames) {
        const apply = storeOf(t);
        const append = { op: "append", key: "x", value: "A" } as const;
        apply(client, 1, append);
        apply(client, 1, append);
        t.expect(apply("b", 1, { op: "get", key: "x" }), {
          en: `A client named "${client}" appended A to x, and retried. The operation should be executed once. A plain object inherits a property with this name, and a Map does not. Value of x`,
          zh: `名为“${client}”的客户端向 x 追加了 A，又重试了一次。这个操作应恰好执行一次。普通对象会继承同名的属性，Map 则不会。x 的值`,
        }).toBe("A");
      }
    },
  );
}

/** A student's store; each call is one entry. */
function storeOf(t: Context) {
  const store = new t.student.kv.KeyValue();
  let index = 0;
  const apply = (client: string, sequence: number, operation: KeyValueOperation) => {
    const command: KeyValueCommand = { client, sequence, operation };
    return store.apply(frozen({ index: ++index, term: 1, command }));
  };
  return Object.assign(apply, {
    empty: () => store.apply({ index: ++index, term: 1, command: null }),
  });
}
