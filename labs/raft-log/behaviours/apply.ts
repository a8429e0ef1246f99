import type { KeyValueCommand, KeyValueOperation } from "@reconcile/api";
import { Lone, entries } from "./lone";
import type { Builder, Context } from "./student";

export function applyTests(lab: Builder): void {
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
      t.expect(answers, {
        en: "get x; put x 1; append x 2; get x; get y. The answer to each",
        zh: "get x；put x 1；append x 2；get x；get y。各自的结果",
      }).toEqual(["", "", "", "12", ""]);
      t.expect(storeOf(t).empty(), {
        en: "The answer to a leader's empty entry",
        zh: "Leader 的空条目的结果",
      }).toBe("");
      t.expect(apply("a", 4, { op: "put", key: "x", value: "" }), {
        en: "The answer to a put of an empty value into x, which holds 12",
        zh: "x 的值是 12。向 x put 空值的返回值",
      }).toBe("");
      apply("a", 5, { op: "append", key: "y", value: "3" });
      t.expect(
        { x: apply("a", 6, { op: "get", key: "x" }), y: apply("a", 7, { op: "get", key: "y" }) },
        {
          en: "The values after that put, and an append of 3 to the new key y",
          zh: "这次 put 之后，又向新的 key y 追加 3。各自的值",
        },
      ).toEqual({ x: "", y: "3" });
    },
  );

  lab.test(
    "kv.once",
    {
      en: "An operation that arrives again gets the same answer, but is not executed again",
      zh: "同一操作第二次到来时，照样给出结果，但不再执行",
    },
    (t) => {
      const apply = storeOf(t);
      apply("a", 1, { op: "append", key: "x", value: "A" });
      apply("a", 1, { op: "append", key: "x", value: "A" });
      apply("b", 1, { op: "append", key: "x", value: "B" });
      apply("a", 1, { op: "append", key: "x", value: "A" });
      t.expect(apply("a", 2, { op: "get", key: "x" }), {
        en: "Client a sends append x A with number 1 and gets no answer. So it sends it again: once before client b appends B, and once after that. The value of x",
        zh: "客户端 a 以序号 1 追加 A，没有收到回复，于是先后重试：这个操作在 b 追加 B 之前到达两次，之后又到达一次。此时 x 的值",
      }).toBe("AB");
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
        en: "Client a appends A (number 9) and B (10); both arrive again. Its get (12) arrives before its put of C (11). The value of x",
        zh: "客户端 a 追加了 A（编号 9）和 B（10），两个操作又各到达一次。它的 get（12）先于 put C（11）到达。x 的值",
      }).toBe("AB");
      t.expect(apply("a", 12, { op: "get", key: "x" }), {
        en: "The answer when the get arrives again",
        zh: "这个 get 再次到达时的返回值",
      }).toBe("AB");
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
      t.expect(applied, {
        en: "n1 receives three entries; leaderCommit 2; a fourth entry; leaderCommit 4. lastApplied after each message",
        zh: "n1 依次收到：三个条目；leaderCommit 2；第四条；leaderCommit 4。每次之后的 lastApplied",
      }).toEqual([0, 2, 2, 4]);
      const value = lone.server.machine.apply({
        index: 5,
        term: 2,
        command: { client: "reader", sequence: 1, operation: { op: "get", key: "x" } },
      });
      t.expect(value, {
        en: "Each of the four entries put its own number into x. The value of x",
        zh: "四条各自把自己的序号写入 x。x 的值",
      }).toBe("4");
    },
  );

  lab.test(
    "apply.answers",
    {
      en: "A client gets its answer when its operation has been applied, not before",
      zh: "操作应用之后才回复客户端，不能提前",
    },
    (t) => {
      const lone = new Lone(t);
      lone.lead();
      lone.acknowledge("n2", 1);
      t.expect(lone.server.lastApplied, {
        en: "n1 leads three servers, and n2 also has entry 1, the empty entry at the start of n1's term. It has to be applied like any other entry. lastApplied",
        zh: "n1 领导三台服务器；n2 也有了第 1 条，即 Leader 上任时追加的空条目。lastApplied：没有命令的条目也要应用",
      }).toBe(1);
      lone.ask(1);
      const before = lone.answers();
      lone.acknowledge("n2", 2);
      t.expect([before, lone.answers()], {
        en: "n1 leads three servers. A client appends to x (entry 2); then n2 has the entry too. What the client was told before and after that",
        zh: "n1 领导三台服务器。客户端向 x 追加，即第 2 条；随后 n2 也有了它。在此之前和之后，客户端收到的回复",
      }).toEqual([[], [{ type: "ClientResponse", sequence: 1, ok: true, value: "" }]]);
    },
  );

  lab.test(
    "apply.values",
    {
      en: "When several entries are committed at once, each client gets the value of its own",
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
      lone.acknowledge("n2", 4);
      lone.expectRules();
      t.expect(
        lone.answers().map((answer) => (answer.ok ? answer.value : "refused")),
        {
          en: "A client sends append x A, get x and append x B. One answer of n2 commits all three. The values that the client is told",
          zh: "客户端发来 append x A、get x、append x B，n2 的一个回复使三者同时提交。客户端得到的值",
        },
      ).toEqual(["", "A", ""]);
    },
  );
}

/** A student's store; each call is one entry. */
function storeOf(t: Context) {
  const store = new t.student.kv.KeyValue();
  let index = 0;
  const apply = (client: string, sequence: number, operation: KeyValueOperation) => {
    const command: KeyValueCommand = { client, sequence, operation };
    return store.apply({ index: ++index, term: 1, command });
  };
  return Object.assign(apply, {
    empty: () => store.apply({ index: ++index, term: 1, command: null }),
  });
}
