import type { Compare, RequestOp, TxnRequest } from "@reconcile/api";
import { del, put, range } from "./operations";
import { race } from "./race";
import { txnScene } from "./scene";
import type { Builder } from "./student";
import { refused } from "./words";

export function refusedTxnTests(lab: Builder): void {
  lab.test(
    "txn.refuses",
    {
      en: "At most 128 operations, and no key may be put twice",
      zh: "最多 128 个操作，同一个 key 不能写两次",
    },
    (t) => {
      const scene = txnScene(t);
      const many = (count: number) => Array.from({ length: count }, (_, i) => put(`k${i}`, "1"));
      const attempt = (request: TxnRequest) => refused(() => scene.store.txn(request));
      t.expect(attempt({ success: many(128) }), { en: "128 puts", zh: "128 次写入" }).toBe(
        "no error",
      );
      t.expect(attempt({ success: many(129) }), { en: "129 puts", zh: "129 次写入" }).toBe(
        "ErrTooManyOps",
      );
      t.expect(
        attempt({
          compare: Array.from(
            { length: 129 },
            () => ({ key: "a", target: "version", result: "=", version: 0 }) as const,
          ),
        }),
        { en: "129 comparisons", zh: "129 次比较" },
      ).toBe("ErrTooManyOps");
      t.expect(attempt({ compare: [{ key: "", target: "version", result: "=", version: 0 }] }), {
        en: "A comparison with an empty key",
        zh: "对空 key 的比较",
      }).toBe("ErrEmptyKey");
      t.expect(attempt({ success: [put("a", "1"), put("b", "1"), put("a", "2")] }), {
        en: "put(a=1), put(b=1), put(a=2)",
        zh: "put(a=1)、put(b=1)、put(a=2)",
      }).toBe("ErrDuplicateKey");
      t.expect(
        attempt({
          success: [put("a/1", "1"), { requestDeleteRange: { key: "a/", rangeEnd: "a0" } }],
        }),
        {
          en: "put(a/1), and delete(a/*), which contains it",
          zh: "put(a/1)，以及包含它的 delete(a/*)",
        },
      ).toBe("ErrDuplicateKey");
      t.expect(attempt({ failure: [put("a", "1"), put("a", "2")] }), {
        en: "A duplicate in the branch that does not run",
        zh: "没有执行的分支里有重复的 key",
      }).toBe("ErrDuplicateKey");
      t.expect(attempt({ success: [put("a", "1")], failure: [put("a", "2")] }), {
        en: "The same key in both branches, of which only one runs",
        zh: "两个分支里有同一个 key；只会执行其中之一",
      }).toBe("no error");
    },
  );

  lab.test(
    "txn.limit-per-list",
    { en: "The limit of 128 applies to each list separately", zh: "128 的上限对每个列表分别计算" },
    (t) => {
      const { store } = txnScene(t);
      const reads = (count: number) => Array.from({ length: count }, () => range("a"));
      const compare = Array.from({ length: 128 }, (): Compare => ({
        key: "a",
        target: "version",
        result: "=",
        version: 0,
      }));
      t.expect(
        refused(() => store.txn({ compare, success: reads(1), failure: reads(128) })),
        {
          en: "128 comparisons, one operation in success and 128 in failure",
          zh: "128 个比较，success 里 1 个操作，failure 里 128 个",
        },
      ).toBe("no error");
      t.expect(
        refused(() => store.txn({ failure: reads(129) })),
        {
          en: "129 operations in the branch that does not run",
          zh: "没有执行的分支里有 129 个操作",
        },
      ).toBe("ErrTooManyOps");
    },
  );

  lab.test(
    "txn.empty-keys",
    {
      en: "An empty key is refused in any operation, whichever branch runs",
      zh: "任何操作里的空 key 都会被拒绝，不论执行哪个分支",
    },
    (t) => {
      const { store } = txnScene(t);
      const never: Compare = { key: "a", target: "version", result: "=", version: 9 };
      for (const op of [put("", "1"), range(""), del("")]) {
        const list = [range("a"), op];
        const requests: TxnRequest[] = [
          { success: list },
          { failure: list },
          { compare: [never], success: list },
        ];
        for (const request of requests)
          t.expect(
            refused(() => store.txn(request)),
            {
              en: `txn(${JSON.stringify(request)}) must throw`,
              zh: `txn(${JSON.stringify(request)}) 应当抛出`,
            },
          ).toBe("ErrEmptyKey");
      }
      t.expect(
        refused(() => store.txn({ compare: [never, { ...never, key: "" }] })),
        {
          en: "A comparison that is false, then one with an empty key",
          zh: "第一个比较不成立，第二个比较的 key 为空",
        },
      ).toBe("ErrEmptyKey");
    },
  );

  lab.test(
    "txn.overlaps",
    {
      en: "A put conflicts only with a deletion that contains its key, in any order",
      zh: "put 只与包含该 key 的删除冲突，与先后顺序无关",
    },
    (t) => {
      const { store } = txnScene(t);
      const cases: [string, RequestOp[], string][] = [
        ["delete(a), put(a)", [del("a"), put("a", "1")], "ErrDuplicateKey"],
        [
          "delete(x), delete(b…), put(a), put(c)",
          [del("x"), del("b", "\0"), put("a", "1"), put("c", "1")],
          "ErrDuplicateKey",
        ],
        ["get(a), put(a), put(a)", [range("a"), put("a", "1"), put("a", "1")], "ErrDuplicateKey"],
        ["delete([a, c)), put(c)", [del("a", "c"), put("c", "1")], "no error"],
        ["delete(a), put(a/1)", [del("a"), put("a/1", "1")], "no error"],
      ];
      for (const [ops, success, expected] of cases)
        t.expect(
          refused(() => store.txn({ success })),
          { en: `What the transaction [${ops}] throws`, zh: `事务 [${ops}] 抛出的错误` },
        ).toBe(expected);
      t.expect(
        refused(() => store.txn({ success: [put("a", "1")], failure: [del("a")] })),
        {
          en: "put(a) in one branch, and delete(a) in the other",
          zh: "一个分支里 put(a)，另一个分支里 delete(a)",
        },
      ).toBe("no error");
    },
  );

  lab.test(
    "txn.race",
    {
      en: "Clients that compare and swap do not lose each other's changes",
      zh: "客户端都用比较并交换，就不会覆盖彼此的改动",
    },
    (t) => t.seeds(2, (seed) => race(t, seed)),
  );
}
