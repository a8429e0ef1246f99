import type { ContainerStatus, Event, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { showState } from "../../world/show-state";
import { cardOf, cardsOf } from "../observe";
import { image, podWith, type Snapshot } from "../samples";
import type { Clues, Diagnosis, Finding } from "../starter/diagnosis";
import type { Context } from "./student";

/** Only the listed fields are compared, and `evidence` only has to be contained. */
export type Expected = Partial<Diagnosis> | undefined;

export function expectDiagnosis(
  t: Context,
  pod: Pod,
  events: readonly Event[],
  actual: Diagnosis | undefined,
  expected: Expected,
  moreClues: string[] = [],
): void {
  if (actual !== undefined && typeof actual?.cause !== "string") {
    t.fail(
      {
        en: "The result must be a diagnosis, such as `{ cause, evidence }`, or `undefined`.",
        zh: "返回值应是 `{ cause, evidence }` 这样的诊断结果，或者 `undefined`。",
      },
      { actual },
    );
  }
  const card = cardOf("web-1", pod, events, actual);
  const clues = [...card.clues, ...moreClues];
  showState(t.sim(), "doctor", { cards: [{ ...card, clues }] });
  const given = clues.join(" | ");
  const what = (field: string) => ({
    en: `The diagnosis has the wrong ${field}. The input was: ${given}`,
    zh: `诊断结果的 ${field} 不正确。输入的线索是 ${given}`,
  });
  t.expect(actual?.cause, what("cause")).toBe(expected?.cause);
  for (const field of ["container", "object"] as const)
    if (expected && field in expected) t.expect(actual?.[field], what(field)).toBe(expected[field]);
  if (expected?.evidence) t.expect(actual?.evidence, what("evidence")).toContain(expected.evidence);
}

const listed = (facts: object) =>
  Object.entries(facts)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);

function containerCheck(rule: (t: Context, clues: Clues) => Diagnosis | undefined) {
  return (t: Context, status: ContainerStatus, expected: Expected, more: Partial<Clues> = {}) => {
    const clues = { status, image, events: [], log: "", longRunning: true, ...more };
    expectDiagnosis(
      t,
      podWith([status]),
      clues.events,
      rule(t, clues),
      expected,
      listed({ longRunning: clues.longRunning, log: more.log }),
    );
  };
}

export const expectWaiting = containerCheck((t, clues) =>
  t.student.waiting.diagnoseWaiting(frozen(clues)),
);
export const expectExit = containerCheck((t, clues) => t.student.exit.diagnoseExit(frozen(clues)));

export function expectPod(
  t: Context,
  pod: Pod,
  expected: Expected,
  events: Event[] = [],
  logs = new Map<string, string>(),
): void {
  expectDiagnosis(
    t,
    pod,
    events,
    t.student.diagnose.diagnose(frozen(pod), frozen(events), logs),
    expected,
    listed({
      phase: pod.status?.phase,
      Ready: pod.status?.conditions?.find(({ type }) => type === "Ready")?.status,
      restartPolicy: pod.spec?.restartPolicy,
      initContainer: pod.spec?.initContainers?.[0],
      deletionTimestamp: pod.metadata?.deletionTimestamp,
      log: logs.get("app"),
    }),
  );
}

export function inspect(t: Context, { pods, events }: Snapshot): Finding[] {
  const given = frozen([...events]);
  const findings = t.student.inspect.inspect(frozen(pods), given);
  if (!Array.isArray(findings) || !findings.every((one) => Array.isArray(one?.affected))) {
    t.fail({
      en: "inspect must return an array of findings, each with an affected array.",
      zh: "inspect 应返回 Finding 数组，每一项都带有 affected 数组。",
    });
  }
  showState(t.sim(), "doctor", { cards: cardsOf(pods, events, findings) });
  return findings;
}

export function expectFindings(t: Context, cluster: Snapshot, ...expected: string[]): void {
  const lines = inspect(t, cluster).map(
    ({ cause, affected }) =>
      `${cause}: ${affected
        .map(({ name }) => name)
        .sort()
        .join(" ")}`,
  );
  t.expect(lines, {
    en: "inspect returned the wrong findings. Each line shows a finding and the objects that it affects",
    zh: "inspect 返回的巡检结果不正确。每一行是一条结果及其影响的对象",
  }).toEqual(expected);
}
