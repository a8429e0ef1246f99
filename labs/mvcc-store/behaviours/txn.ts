import type { Compare, RequestOp } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { del, put, range } from "./operations";
import { race } from "./race";
import { all, txnScene } from "./scene";
import type { Builder } from "./student";
import { kvText, refused } from "./words";

export function swapTests(lab: Builder): void {
  lab.test(
    "txn.swap",
    {
      en: "A transaction runs the success branch if its comparison is true, and the failure branch otherwise",
      zh: "比较成立时执行 success 分支，否则执行 failure 分支",
    },
    (t) => {
      const scene = txnScene(t);
      scene.put("a", "1");
      const swap = (modRevision: number, value: string) =>
        scene.act(`txn: if mod(a) = ${modRevision} then put(a=${value}) else get(a)`, (store) =>
          store.txn(
            frozen({
              compare: [{ key: "a", target: "mod", result: "=", modRevision }],
              success: [put("a", value)],
              failure: [range("a")],
            }),
          ),
        );
      const done = swap(2, "2");
      t.expect(
        { succeeded: done.succeeded, revision: done.header.revision },
        {
          en: 'Key "a" was put at revision 2. The transaction "if mod(a) = 2 then put(a=2)" should succeed',
          zh: "key a 在 revision 2 写入。事务“若 mod(a) = 2 则 put(a=2)”应当成功",
        },
      ).toEqual({ succeeded: true, revision: 3 });
      const late = swap(2, "3");
      t.expect(
        { succeeded: late.succeeded, revision: late.header.revision },
        {
          en: 'Key "a" was modified at revision 3. The transaction "if mod(a) = 2 then put(a=3) else get(a)" should take the failure branch',
          zh: "a 已在 revision 3 被修改。事务“若 mod(a) = 2 则 put(a=3)，否则 get(a)”应执行 failure 分支",
        },
      ).toEqual({ succeeded: false, revision: 3 });
      const [got] = late.responses;
      t.expect(
        got !== undefined && "responseRange" in got ? got.responseRange.kvs.map(kvText) : got,
        {
          en: 'get(a) in the failure branch should return the current state of key "a"',
          zh: "failure 分支里的 get(a) 应返回 a 的当前状态",
        },
      ).toEqual(["a=2 · created 2 · modified 3 · version 2"]);
      scene.expectValues({ key: "a" }, ["a=2"], {
        en: 'A transaction whose comparison failed should not have changed key "a"',
        zh: "比较不成立的事务不应改变 a",
      });
    },
  );

  lab.test(
    "txn.one-revision",
    {
      en: "A transaction's changes share one revision, and a transaction without changes uses none",
      zh: "一个事务的所有改动同属一个 revision；没有改动就没有新 revision",
    },
    (t) => {
      const scene = txnScene(t);
      scene.put("c", "0");
      const { header, responses } = scene.act("txn: put(b=2), put(a=1), delete(c)", (store) =>
        store.txn(
          frozen({
            success: [put("b", "2"), put("a", "1"), { requestDeleteRange: { key: "c" } }],
          }),
        ),
      );
      t.expect(
        {
          revision: header.revision,
          responses: responses.flatMap((response) => Object.keys(response)),
        },
        {
          en: 'The store was at revision 2. A transaction put keys "b" and "a", and deleted "c". It should use one revision and return one response per operation',
          zh: "store 的 revision 原为 2。事务写入 b 和 a，并删除 c。它只应占用一个 revision，每个操作对应一个响应",
        },
      ).toEqual({ revision: 3, responses: ["responsePut", "responsePut", "responseDeleteRange"] });
      scene.expectKvs(
        all,
        ["a=1 · created 3 · modified 3 · version 1", "b=2 · created 3 · modified 3 · version 1"],
        {
          en: "The keys that one transaction wrote should have the same revision",
          zh: "同一个事务写入的 key 应有相同的 revision",
        },
      );
      scene.act("txn: get(a), delete(x)", (store) =>
        store.txn({ success: [range("a"), { requestDeleteRange: { key: "x" } }] }),
      );
      scene.act("txn: nothing", (store) => store.txn({}));
      scene.expectRevision(3, {
        en: "after two transactions that changed nothing",
        zh: "两个没有改动的事务之后",
      });
    },
  );

  lab.test(
    "txn.compares",
    {
      en: "Each comparison looks at the right field, with the right operator",
      zh: "每种比较都使用正确的字段和比较符",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("x=0 a=m a=m");
      const ask = (compare: Compare) => scene.store.txn({ compare: [compare] }).succeeded;
      const key = "a";
      const holding: Compare[] = [
        { key, target: "value", result: "=", value: "m" },
        { key, target: "value", result: "<", value: "n" },
        { key, target: "value", result: ">", value: "l" },
        { key, target: "value", result: "!=", value: "n" },
        { key, target: "version", result: "=", version: 2 },
        { key, target: "version", result: ">", version: 1 },
        { key, target: "create", result: "=", createRevision: 3 },
        { key, target: "create", result: "<", createRevision: 4 },
        { key, target: "mod", result: "=", modRevision: 4 },
        { key, target: "mod", result: "!=", modRevision: 3 },
        { key, target: "lease", result: "=", lease: 0 },
        { key, target: "lease", result: "<", lease: 1 },
      ];
      const failing: Compare[] = [
        { key, target: "value", result: "!=", value: "m" },
        { key, target: "value", result: "<", value: "m" },
        { key, target: "value", result: ">", value: "m" },
        { key, target: "version", result: "<", version: 2 },
        { key, target: "version", result: "=", version: 4 },
        { key, target: "create", result: ">", createRevision: 3 },
        { key, target: "create", result: "=", createRevision: 4 },
        { key, target: "mod", result: "=", modRevision: 3 },
        { key, target: "mod", result: "<", modRevision: 4 },
        { key, target: "lease", result: "!=", lease: 0 },
      ];
      const what = (compare: Compare) => {
        const given =
          "value" in compare
            ? compare.value
            : Object.values(compare).find((field) => typeof field === "number");
        return {
          en: `Key "a" (value "m") was created at revision 3 and modified at 4 (version 2). The comparison ${compare.target}(a) ${compare.result} ${given} gave the wrong result`,
          zh: `key a（值为 m）在 revision 3 创建、在 4 修改（version 2）。比较 ${compare.target}(a) ${compare.result} ${given} 的结果有误`,
        };
      };
      for (const compare of holding) t.expect(ask(compare), what(compare)).toBe(true);
      for (const compare of failing) t.expect(ask(compare), what(compare)).toBe(false);
    },
  );

  lab.test(
    "txn.all",
    {
      en: "The success branch runs only if every comparison is true",
      zh: "所有比较都成立，才执行 success 分支",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("a=1 b=2");
      const ask = (...values: string[]) =>
        scene.store.txn({
          compare: values.map((value, i) => ({
            key: "ab"[i]!,
            target: "value",
            result: "=",
            value,
          })),
        }).succeeded;
      const what = (given: string) => ({
        en: `The store has a=1 and b=2. A transaction should succeed only if all of its comparisons hold. Result for ${given}`,
        zh: `a 是 1，b 是 2。所有比较都成立，事务才应成功。${given} 的结果`,
      });
      t.expect(ask("1", "2"), what("a = 1 and b = 2")).toBe(true);
      t.expect(ask("1", "x"), what("a = 1 and b = x")).toBe(false);
      t.expect(ask("x", "2"), what("a = x and b = 2")).toBe(false);
      t.expect(ask(), {
        en: "A transaction with no comparisons should succeed",
        zh: "不含比较的事务应当成功",
      }).toBe(true);
    },
  );

  lab.test(
    "txn.absent",
    {
      en: "For a missing key, numeric fields compare as 0 and value comparisons are false",
      zh: "不存在的 key：数值字段按 0 比较，任何 value 比较都不成立",
    },
    (t) => {
      const scene = txnScene(t);
      scene.put("a", "1");
      scene.del("a");
      const create = () =>
        scene.act(
          "txn: if create(a) = 0 then put(a)",
          (store) =>
            store.txn({
              compare: [{ key: "a", target: "create", result: "=", createRevision: 0 }],
              success: [put("a", "new")],
            }).succeeded,
        );
      const ask = (compare: Compare) => scene.store.txn({ compare: [compare] }).succeeded;
      t.expect(ask({ key: "a", target: "version", result: "=", version: 0 }), {
        en: 'Key "a" was deleted, so version(a) = 0 should be true',
        zh: "a 已删除，version(a) = 0 应当成立",
      }).toBe(true);
      t.expect(ask({ key: "a", target: "value", result: "=", value: "" }), {
        en: 'Key "a" was deleted, so value(a) = "" should be false',
        zh: 'a 已删除，value(a) = "" 不应成立',
      }).toBe(false);
      t.expect(ask({ key: "a", target: "value", result: "!=", value: "1" }), {
        en: 'Key "a" was deleted, so value(a) != "1" should be false',
        zh: 'a 已删除，value(a) != "1" 不应成立',
      }).toBe(false);
      t.expect(
        { first: create(), second: create() },
        {
          en: 'The transaction "if create(a) = 0 then put(a)" ran twice. Only the first should succeed',
          zh: "事务“若 create(a) = 0 则 put(a)”执行了两次，只有第一次应当成功",
        },
      ).toEqual({ first: true, second: false });
    },
  );

  lab.test(
    "txn.compare-range",
    {
      en: "A comparison of a range must be true for each of its keys",
      zh: "对范围的比较，要对其中每个 key 都成立",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("a/1=x a/2=x b=y");
      const ask = (key: string, rangeEnd: string) =>
        scene.store.txn({ compare: [{ key, rangeEnd, target: "value", result: "=", value: "x" }] })
          .succeeded;
      const what = (given: string) => ({
        en: `The store has a/1=x, a/2=x and b=y. The comparison value = x over ${given} gave the wrong result`,
        zh: `store 里有 a/1=x、a/2=x、b=y。对 ${given} 比较 value = x，结果有误`,
      });
      t.expect(ask("a/", "a0"), what("a/*")).toBe(true);
      t.expect(ask("a/", "\0"), what("a/…")).toBe(false);
      t.expect(ask("c", "d"), what("[c, d)")).toBe(false);
    },
  );

  lab.test(
    "txn.reads-own",
    {
      en: "Each operation in a transaction sees the changes of the ones before it",
      zh: "事务里的每个操作都能看到之前操作的结果",
    },
    (t) => {
      const scene = txnScene(t);
      scene.put("a", "1");
      const { responses } = scene.act(
        "txn: get(a), put(a=2), get(a), delete(b), put(c=3), get(everything)",
        (store) =>
          store.txn({
            success: [
              range("a"),
              put("a", "2"),
              range("a"),
              { requestDeleteRange: { key: "b" } },
              put("c", "3"),
              { requestRange: all },
            ],
          }),
      );
      const found = responses.map((response) =>
        "responseRange" in response
          ? response.responseRange.kvs.map(({ key, value }) => `${key}=${value}`).join(" ")
          : "",
      );
      t.expect(
        { "first get": found[0], "second get": found[2], "all keys": found[5] },
        {
          en: 'Key "a" had the value 1. A transaction ran get(a), put(a=2), get(a), delete(b), put(c=3), then read all keys. Each read should see the earlier operations',
          zh: "a 原为 1。事务依次执行 get(a)、put(a=2)、get(a)、delete(b)、put(c=3)，最后读取全部 key。每次读取都应看到之前的操作",
        },
      ).toEqual({ "first get": "a=1", "second get": "a=2", "all keys": "a=2 c=3" });
    },
  );

  lab.test(
    "txn.deletes",
    {
      en: "A key that a transaction has deleted is gone for its later operations",
      zh: "事务删掉的 key，后面的操作就看不到了",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("a=1 b=2 c=3");
      const { responses } = scene.act("txn: delete(b), get(b), delete(a to d)", (store) =>
        store.txn({ success: [del("b"), range("b"), del("a", "d")] }),
      );
      t.expect(
        responses.map((response) =>
          "responseRange" in response
            ? `found ${response.responseRange.count}`
            : "responseDeleteRange" in response
              ? `deleted ${response.responseDeleteRange.deleted}`
              : "put",
        ),
        {
          en: 'Keys "a", "b" and "c" existed. A transaction ran delete(b), get(b) and delete(a to d). The last two operations should not find "b". Responses',
          zh: "原有 a、b、c。事务依次执行 delete(b)、get(b)、delete(a 到 d)，后两个操作不应再找到 b。各个响应",
        },
      ).toEqual(["deleted 1", "found 0", "deleted 2"]);
    },
  );

  lab.test(
    "txn.counter",
    {
      en: "Three clients increment one counter, and no update is lost",
      zh: "三个客户端给同一个计数器加一，不丢失任何更新",
    },
    (t) => race(t, t.seed),
  );
}

export function atomicTests(lab: Builder): void {
  lab.test(
    "txn.atomic",
    {
      en: "A transaction that cannot be carried out changes nothing",
      zh: "无法执行的事务不留下任何改动",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("a=1 a=2 a=3");
      scene.compact(3);
      const attempt = (ops: RequestOp[], failure: RequestOp[] = []) =>
        refused(() =>
          scene.act("txn: put(b=1), and what cannot be", (store) =>
            store.txn({ success: ops, failure }),
          ),
        );
      t.expect(attempt([put("b", "1"), { requestRange: { key: "a", revision: 99 } }]), {
        en: 'The store is at revision 4. A transaction that puts key "b" and then reads revision 99 should throw',
        zh: "store 的 revision 是 4。先写入 b、再读取 revision 99 的事务应抛出错误",
      }).toBe("ErrFutureRev");
      t.expect(attempt([put("b", "1"), { requestRange: { key: "a", revision: 2 } }]), {
        en: 'After compact(3), a transaction that puts key "b" and then reads revision 2 should throw',
        zh: "compact(3) 之后，先写入 b、再读取 revision 2 的事务应抛出错误",
      }).toBe("ErrCompacted");
      t.expect(attempt([put("b", "1"), put("", "1")]), {
        en: 'A transaction that puts key "b" and then puts an empty key should throw',
        zh: "先写入 b、再写入空 key 的事务应抛出错误",
      }).toBe("ErrEmptyKey");
      scene.expectValues(all, ["a=3"], {
        en: 'Three transactions began with put(b=1) and then threw. None should have written "b". Keys in the store',
        zh: "三个以 put(b=1) 开头的事务都抛出了错误，它们都不应写入 b。现有的 key",
      });
      scene.expectRevision(4, {
        en: "after three transactions that threw",
        zh: "三个事务都抛出错误之后",
      });
      t.expect(attempt([put("b", "1")], [{ requestRange: { key: "a", revision: 99 } }]), {
        en: "A read at a future revision should be ignored in the branch that does not run",
        zh: "不执行的分支里读取未来的 revision，不应报错",
      }).toBe("no error");
      scene.expectKvs({ key: "b" }, ["b=1 · created 5 · modified 5 · version 1"], {
        en: 'Key "b" should be a new key, because the three failed transactions should have left nothing behind',
        zh: "三个失败的事务不应留下痕迹，所以 b 应是一个新 key",
      });
    },
  );

  lab.test(
    "txn.else",
    {
      en: "The failure branch can write too, and is also atomic",
      zh: "failure 分支同样可以写入，同样是原子的",
    },
    (t) => {
      const scene = txnScene(t);
      const otherwise = (...failure: RequestOp[]) =>
        scene.act("txn: if version(a) = 9 then put(a=then) else …", (store) =>
          store.txn({
            compare: [{ key: "a", target: "version", result: "=", version: 9 }],
            success: [put("a", "then")],
            failure,
          }),
        );
      t.expect(otherwise(put("b", "else")).header.revision, {
        en: 'The store was at revision 1, and the failure branch put key "b". The response should have revision 2',
        zh: "store 的 revision 原为 1，failure 分支写入了 b，响应里的 revision 应是 2",
      }).toBe(2);
      t.expect(
        refused(() => otherwise(put("c", "else"), { requestRange: { key: "a", revision: 99 } })),
        {
          en: 'A failure branch that puts key "c" and then reads revision 99 should throw',
          zh: "先写入 c、再读取 revision 99 的 failure 分支应抛出错误",
        },
      ).toBe("ErrFutureRev");
      scene.put("d", "1");
      scene.expectValues(all, ["b=else", "d=1"], {
        en: 'The transaction that threw should not have written key "c". Keys after a final put(d=1)',
        zh: "抛出错误的事务不应写入 c。最后 put(d=1) 之后的内容",
      });
    },
  );
}
