import type { Experiment } from "@/lib/contract/lab";
import type { ReportView, TestView } from "../results/view";

/** An experiment's effect on a run: the expected failure, no failure at all, or another one. */
export type Effect =
  { readonly kind: "shown"; readonly test: TestView } | { readonly kind: "none" | "other" };

export function findEffect({ tests: wanted, stage }: Experiment, view: ReportView): Effect {
  const tests = view.groups.flatMap((group) => group.tests);
  const failed = wanted.flatMap((id) =>
    tests.filter((test) => test.id === id && test.status === "failed"),
  );
  // An exception comes from a slip in the edit, and not from the missing safeguard.
  const test = failed.find(({ result }) => result?.failure?.code !== "threw");
  if (test) return { kind: "shown", test };
  const isStagePassing = view.groups.some(({ id, state }) => id === stage && state === "done");
  return { kind: isStagePassing && failed.length === 0 ? "none" : "other" };
}
