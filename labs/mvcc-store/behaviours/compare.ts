import type { Compare } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import type { TxnStore } from "../solution/txn";
import { txnScene, type Scene } from "./scene";
import type { Builder } from "./student";

function expectCompare(
  scene: Scene<TxnStore>,
  state: Text,
  compare: Compare,
  expected: boolean,
): void {
  const given = JSON.stringify(compare);
  scene.t
    .expect(scene.store.txn(frozen({ compare: [compare] })).succeeded, {
      en: `${state.en}. The comparison ${given} gave the wrong result`,
      zh: `${state.zh}。比较 ${given} 的结果有误`,
    })
    .toBe(expected);
}

/** Stage 6: comparisons at their edges. */
export function compareTests(lab: Builder): void {
  lab.test(
    "txn.compare-types",
    {
      en: "Values are compared as text, and all other fields as numbers",
      zh: "value 按字符串比较，其他字段按数字比较",
    },
    (t) => {
      const scene = txnScene(t);
      scene.put("a", "9", 9);
      scene.put("b", "");
      const state = {
        en: 'Key "a" has the value "9" and lease 9, and key "b" has an empty value',
        zh: 'a 的值是 "9"，租约是 9；b 的值是 ""',
      };
      expectCompare(scene, state, { key: "a", target: "value", result: ">", value: "10" }, true);
      expectCompare(scene, state, { key: "a", target: "lease", result: "<", lease: 10 }, true);
      expectCompare(scene, state, { key: "a", target: "lease", result: "=", lease: 9 }, true);
      expectCompare(scene, state, { key: "b", target: "value", result: "=", value: "" }, true);
    },
  );

  lab.test(
    "txn.compare-nothing",
    {
      en: "Numeric fields of a missing key or an empty range compare as 0",
      zh: "key 不存在或范围为空时，每个数字都按 0 比较",
    },
    (t) => {
      const scene = txnScene(t);
      const state = { en: "The store is empty", zh: "store 是空的" };
      expectCompare(scene, state, { key: "a", target: "mod", result: "=", modRevision: 0 }, true);
      expectCompare(scene, state, { key: "a", target: "lease", result: "=", lease: 0 }, true);
      expectCompare(scene, state, { key: "a", target: "mod", result: "<", modRevision: 5 }, true);
      expectCompare(scene, state, { key: "a", target: "mod", result: "=", modRevision: 5 }, false);
      expectCompare(scene, state, { key: "a", target: "version", result: "!=", version: 0 }, false);
      expectCompare(
        scene,
        state,
        { key: "a", rangeEnd: "c", target: "version", result: "=", version: 0 },
        true,
      );
      expectCompare(
        scene,
        state,
        { key: "a", rangeEnd: "c", target: "version", result: ">", version: 0 },
        false,
      );
    },
  );

  lab.test(
    "txn.compare-each",
    {
      en: "A range comparison is false if any one key fails it",
      zh: "范围里只要有一个 key 不满足，比较就不成立",
    },
    (t) => {
      const scene = txnScene(t);
      scene.puts("a=x b=y c=x");
      const state = { en: "The store has a=x, b=y and c=x", zh: "store 里有 a=x、b=y、c=x" };
      for (const result of ["=", "!="] as const) {
        expectCompare(
          scene,
          state,
          { key: "a", rangeEnd: "d", target: "value", result, value: "x" },
          false,
        );
      }
    },
  );
}
