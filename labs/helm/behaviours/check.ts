import { deepEqual } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Context } from "./student";

/** Compares a result with what Helm produces. If they differ, the picture shows both next to the inputs. */
export function check(
  t: Context,
  what: Text,
  inputs: Record<string, unknown>,
  actual: unknown,
  expected: unknown,
): void {
  if (!deepEqual(actual, expected)) {
    const panes = Object.entries({ ...inputs, actual, expected }).map(([title, value]) => ({
      title,
      text:
        typeof value === "string" ? value : t.student.yaml_printer.toYaml(value, { pretty: true }),
    }));
    const sim = t.sim();
    sim.spawn("helm", () => ({ start() {}, onMessage() {} }));
    sim.state("helm", { panes });
  }
  t.expect(actual, what).toEqual(expected);
}

/** The output, or the `TemplateError` as a value. */
export function outputOf(t: Context, run: () => unknown, expected: unknown): unknown {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof t.student.syntax.TemplateError)) throw error;
    const outcome = { error: error.kind };
    return deepEqual(outcome, expected) ? outcome : { ...outcome, message: error.message };
  }
}

/** The message of a failed check, if the function returned a promise. */
export const notSynchronous = (name: string): Text => ({
  en: `${name} returned a promise, but must finish its work before it returns. The methods of kube are synchronous, so remove async and await`,
  zh: `${name} 返回了 Promise，但它必须在返回之前做完所有工作。kube 的方法都是同步的，请去掉 async 和 await`,
});
