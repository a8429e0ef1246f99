import { lacksMethod, unusable } from "../../contract/failure-messages";
import { formatListedFault, listFaults, type ReportedSchedule } from "../../contract/fault-list";
import type { Report } from "../../contract/report";
import type { TestBundles } from "./bundle-lab";

const testThrew =
  'The test itself threw an error. If it passes under Vitest, it needs something that a lab lacks. See "Vitest labs" in docs/lab-reference.md.';

/** Tells an author why a solution has not passed. */
export function describeFailure(
  { stop, tests }: Report,
  declarations?: TestBundles["declarations"],
  folder = "solution",
): string {
  const failed = tests.find((test) => test.status !== "passed");
  const { message, thrown, expected, actual, at } = failed?.failure ?? {};
  const id = stop?.test ?? failed?.id ?? "";
  const declared = declarations?.[id];
  const test = declared ? `${id} (${declared.path}:${declared.line})` : id;
  if (stop?.code === "too-slow")
    return `It takes too long in ${test}. The sandbox is much slower than Node, so give that test a smaller input.`;
  if (stop) return `Stopped: ${JSON.stringify(stop)}`;
  const blamesResult = [unusable, lacksMethod].some(({ en }) => en === message?.en);
  const lines = [
    `It fails ${test}.`,
    blamesResult && declared ? testThrew : message?.en,
    thrown,
    at && `At ${folder}/${at.file}:${at.line}`,
    expected && `Expected: ${expected}`,
    actual && `Actual: ${actual}`,
    ...(failed?.schedule ? describeSchedule(failed.schedule) : []),
  ];
  return lines.filter(Boolean).join("\n  ");
}

function describeSchedule(schedule: ReportedSchedule): string[] {
  const faults = listFaults(schedule).map((fault) => `  ${formatListedFault(fault, "en")}`);
  const title = `The schedule with seed ${schedule.seed}`;
  return faults.length > 0
    ? [`${title}:`, ...faults]
    : [`${title} fails before any fault happens.`];
}
