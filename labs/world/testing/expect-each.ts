import { deepEqual } from "@reconcile/api";
import { type Text, toText, type WrittenText } from "@/lib/contract/text";
import type { TestContext } from "@/lib/grader/harness/api";

/**
 * Like `t.expect(results, what).toEqual(…)`, for a list whose items are about different cases. A
 * failure names the first case that differs, and compares only its two values.
 *
 * @param cases the name of each item, such as "After the second pop"
 */
export function expectEach(
  t: Pick<TestContext<unknown>, "expect">,
  results: readonly unknown[],
  what: Text,
  cases: readonly WrittenText[],
): { toEqual(expected: readonly unknown[]): void } {
  return {
    toEqual(expected) {
      const isComplete = Array.isArray(results) && results.length === expected.length;
      const index = isComplete ? expected.findIndex((item, i) => !deepEqual(results[i], item)) : -1;
      const name = cases[index];
      if (name !== undefined) {
        t.expect(results[index], addCase(what, toText(name))).toEqual(expected[index]);
      }

      // The whole list decides the verdict, because `deepEqual` overlooks some differences.
      t.expect(results, what).toEqual(expected);
    },
  };
}

function addCase(what: Text, name: Text): Text {
  return {
    en: `${what.en.replace(/\.$/, "")}.\n${name.en}`,
    zh: `${what.zh.replace(/。$/, "")}。\n${name.zh}`,
  };
}

/** Names `count` cases by their numbers, such as "Call 2" and "第 2 次调用". `#` stands for the number, from 1. */
export function numberCases(count: number, name: Text): Text[] {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  return nameCases(numbers, name);
}

/** Names a case for each value, such as "At 50 s". `#` stands for the value. */
export function nameCases(values: readonly (number | string)[], { en, zh }: Text): Text[] {
  return values.map((value) => ({
    en: en.split("#").join(String(value)),
    zh: zh.split("#").join(String(value)),
  }));
}
