/** Finds the mistakes in a plan of `t.schedules`, and in the options of a network. */
import type { SchedulePlan } from "@/lib/grader/harness/api";
import type { LinkOptions } from "@/lib/sim";
import { allKinds } from "@/lib/sim/faults/generate";
import type { FaultCounts } from "./fault-counts";

type FaultOptions = NonNullable<SchedulePlan["faults"]>;

const planOptions: readonly (keyof SchedulePlan)[] = [
  ...(["count", "processes", "until", "faults", "network"] as const),
  ...(["skip", "fewestProcesses", "maxRuns"] as const),
];
const faultOptions: readonly (keyof FaultOptions)[] = [
  "kinds",
  "count",
  "horizon",
  "duration",
  "maxDown",
];
const linkOptions: readonly (keyof LinkOptions)[] = ["delay", "loss", "duplicate", "reorder"];

export function findUnknownOptions(
  options: object,
  known: readonly string[],
  owner: string,
): string[] {
  const unknown = Object.keys(options).filter((name) => !known.includes(name));
  return unknown.map(
    (name) =>
      `${owner} has no option \`${name}\`, so it is ignored. The options are ${known.join(", ")}.`,
  );
}

export const findLinkMistakes = (options: LinkOptions): string[] =>
  findUnknownOptions(options, linkOptions, "A network");

export function findPlanMistakes(plan: SchedulePlan): string[] {
  const mistakes = findUnknownOptions(plan, planOptions, "A plan");
  if (!(plan.count >= 1)) mistakes.push("The plan runs no schedule. Set its `count` to 1 or more.");
  return plan.faults ? [...mistakes, ...findFaultMistakes(plan, plan.faults)] : mistakes;
}

function findFaultMistakes({ processes, until }: SchedulePlan, faults: FaultOptions): string[] {
  const { kinds = [], count, horizon, maxDown = 1 } = faults;
  const mistakes = findUnknownOptions(faults, faultOptions, "`faults`");
  for (const kind of kinds) {
    if (!allKinds.includes(kind))
      mistakes.push(
        `There is no fault of the kind "${kind}". The kinds are ${allKinds.join(", ")}. Messages are lost by "network" and "partition".`,
      );
    if ((kind === "crash" || kind === "pause") && !(maxDown >= 1))
      mistakes.push(`With \`maxDown: ${maxDown}\`, no process can ${kind}. Remove that option.`);
    if (kind === "partition" && processes.length < 2)
      mistakes.push("A partition needs two processes. Add another to the plan's `processes`.");
  }
  if (!(count >= 1)) mistakes.push("The plan has no faults. Set `faults.count` to 1 or more.");
  if (horizon > until)
    mistakes.push(
      `Faults are spread over ${horizon} ms, but a run ends at ${until} ms. Make \`faults.horizon\` less than \`until\`.`,
    );
  return mistakes;
}

/** The faults that one call of `t.schedules` planned, and those that happened. */
export interface SearchOutcome {
  readonly counts: FaultCounts;
  /** The numbers of faults that were passed to `sim.inject`, and that began. */
  injected: number;
  begun: number;
}

/** Compares the faults of a plan that has no mistakes with those that happened. */
export function findMissingFaults(
  { faults }: SchedulePlan,
  { counts, injected, begun }: SearchOutcome,
): string[] {
  if (!faults) return [];
  if (injected === 0)
    return [
      "None of the plan's faults happened. Call `sim.inject(schedule.faults)` before the simulation runs.",
    ];
  if (begun < injected / 2)
    return [
      `Only ${begun} of ${injected} faults happened before the runs ended. After injecting them, call \`await sim.run({ until: schedule.until })\`.`,
    ];
  const missing = (faults.kinds ?? []).filter((kind) => counts.count(kind) === 0);
  if (missing.length > 0)
    return [
      `The plan names "${missing.join('" and "')}", but no such fault happened. Raise its \`count\` or \`faults.count\`.`,
    ];
  const cutsLinks = faults.kinds?.some((kind) => kind === "partition" || kind === "network");
  return cutsLinks && counts.lost === 0
    ? [
        "The plan's faults lost no message. Send messages between its `processes` during `faults.horizon`.",
      ]
    : [];
}
