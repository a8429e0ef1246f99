/** Finds the slips in a plan of `t.schedules`, and in the options of a network. */
import type { SchedulePlan } from "@/lib/grader/harness/api";
import type { LinkOptions } from "@/lib/sim";
import { plannedKinds, type FaultCounts } from "./fault-counts";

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

export const findLinkSlips = (options: LinkOptions): string[] =>
  findUnknownOptions(options, linkOptions, "A network");

export function findPlanSlips(plan: SchedulePlan): string[] {
  return [
    ...findUnknownOptions(plan, planOptions, "A plan"),
    ...findUnknownOptions(plan.faults ?? {}, faultOptions, "`faults`"),
    ...(plan.faults?.kinds ?? [])
      .filter((kind) => !plannedKinds.includes(kind))
      .map(
        (kind) =>
          `There is no fault of the kind "${kind}". The kinds are ${plannedKinds.join(", ")}.`,
      ),
  ];
}

/** Names the planned kinds that never happened. A wrong solution cannot show that, if another kind catches it. */
export function findMissingFaults({ faults }: SchedulePlan, counts: FaultCounts): string[] {
  return (faults?.kinds ?? [])
    .filter((kind) => plannedKinds.includes(kind) && counts.count(kind) === 0)
    .map(
      (kind) =>
        `The plan names "${kind}", but no such fault happened. Check its \`processes\` and \`faults\`.`,
    );
}
