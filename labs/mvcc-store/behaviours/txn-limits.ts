import type { Compare, RequestOp, TxnRequest } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { del, put, range } from "./operations";
import { race } from "./race";
import { txnScene } from "./scene";
import type { Builder } from "./student";
import { refused } from "./words";

export function refusedTxnTests(lab: Builder): void {
  lab.test(
    "txn.refuses",
    {
      en: "A transaction may have at most 128 operations per branch, and may not put a key twice",
      zh: "事务的每个分支最多 128 个操作，且不能两次写入同一个 key",
    },
    (t) => {
      const scene = txnScene(t);
      const many = (count: number) => Array.from({ length: count }, (_, i) => put(`k${i}`, "1"));
      const attempt = (request: TxnRequest) => refused(() => scene.store.txn(frozen(request)));
      t.expect(attempt({ success: many(128) }), {
        en: "A transaction with 128 puts should be accepted",
        zh: "含 128 次写入的事务应被接受",
      }).toBe("no error");
      t.expect(attempt({ success: many(129) }), {
        en: "A transaction with 129 puts should be rejected",
        zh: "含 129 次写入的事务应被拒绝",
      }).toBe("ErrTooManyOps");
      t.expect(
        attempt({
          compare: Array.from(
            { length: 129 },
            () => ({ key: "a", target: "version", result: "=", version: 0 }) as const,
          ),
        }),
        {
          en: "A transaction with 129 comparisons should be rejected",
          zh: "含 129 个比较的事务应被拒绝",
        },
      ).toBe("ErrTooManyOps");
      t.expect(attempt({ compare: [{ key: "", target: "version", result: "=", version: 0 }] }), {
        en: "A comparison with an empty key should be rejected",
        zh: "key 为空的比较应被拒绝",
      }).toBe("ErrEmptyKey");
      t.expect(attempt({ success: [put("a", "1"), put("b", "1"), put("a", "2")] }), {
        en: 'A branch that puts key "a" twice should be rejected',
        zh: "两次写入 a 的分支应被拒绝",
      }).toBe("ErrDuplicateKey");
      t.expect(
        attempt({
          success: [put("a/1", "1"), { requestDeleteRange: { key: "a/", rangeEnd: "a0" } }],
        }),
        {
          en: 'A branch that puts "a/1" and deletes everything under "a/" should be rejected',
          zh: "既写入 a/1 又删除 a/ 下所有 key 的分支应被拒绝",
        },
      ).toBe("ErrDuplicateKey");
      t.expect(attempt({ failure: [put("a", "1"), put("a", "2")] }), {
        en: "A duplicate key should be rejected even in the branch that does not run",
        zh: "即使在不执行的分支里，重复的 key 也应被拒绝",
      }).toBe("ErrDuplicateKey");
      t.expect(attempt({ success: [put("a", "1")], failure: [put("a", "2")] }), {
        en: "Putting the same key once in each branch should be accepted",
        zh: "两个分支各写入一次同一个 key，应被接受",
      }).toBe("no error");
    },
  );

  lab.test(
    "txn.limit-per-list",
    {
      en: "The limit of 128 applies separately to the comparisons and to each branch",
      zh: "128 的上限对比较和每个分支分别计算",
    },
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
          en: "A transaction with 128 comparisons, 1 success operation and 128 failure operations should be accepted",
          zh: "含 128 个比较、1 个 success 操作和 128 个 failure 操作的事务应被接受",
        },
      ).toBe("no error");
      t.expect(
        refused(() => store.txn({ failure: reads(129) })),
        {
          en: "129 operations should be rejected even in the branch that does not run",
          zh: "即使在不执行的分支里，129 个操作也应被拒绝",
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
        for (const request of requests) {
          t.expect(
            refused(() => store.txn(frozen(request))),
            {
              en: `txn(${JSON.stringify(request)}) must throw`,
              zh: `txn(${JSON.stringify(request)}) 应当抛出错误`,
            },
          ).toBe("ErrEmptyKey");
        }
      }
      t.expect(
        refused(() => store.txn({ compare: [never, { ...never, key: "" }] })),
        {
          en: "A comparison with an empty key should be rejected even after a false comparison",
          zh: "即使前一个比较不成立，key 为空的比较也应被拒绝",
        },
      ).toBe("ErrEmptyKey");
    },
  );

  lab.test(
    "txn.overlaps",
    {
      en: "A put conflicts with a deletion only if its key is in the deleted range, whichever comes first",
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
      for (const [ops, success, expected] of cases) {
        t.expect(
          refused(() => store.txn({ success })),
          {
            en: `A branch should be rejected only if it puts the same key twice, or both puts and deletes a key. Result for [${ops}]`,
            zh: `只有两次写入同一个 key，或既写入又删除同一个 key 的分支才应被拒绝。[${ops}] 的结果`,
          },
        ).toBe(expected);
      }
      t.expect(
        refused(() => store.txn({ success: [put("a", "1")], failure: [del("a")] })),
        {
          en: "put(a) in one branch and delete(a) in the other should be accepted",
          zh: "一个分支 put(a)、另一个分支 delete(a)，应被接受",
        },
      ).toBe("no error");
    },
  );

  lab.test(
    "txn.race",
    {
      en: "Clients that compare and swap do not lose each other's changes",
      zh: "客户端都使用 CAS（比较并交换），就不会覆盖彼此的改动",
    },
    (t) => t.seeds(2, (seed) => race(t, seed)),
  );
}
