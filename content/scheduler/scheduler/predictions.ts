import { scores, spread } from "@/labs/scheduler/public/predictions";

/** Spreads six replicas over three zones, one of which is tainted. */
export async function spreadWithTaintedZone(): Promise<string[]> {
  const { scheduled, pending } = await spread.outcome({ zone: "tainted" });
  return [`pending: ${pending}`, `scheduled: ${scheduled}`];
}

/** Scores a busy node that the pod prefers with weight 1, and an empty node. */
export async function weakestPreference(): Promise<string[]> {
  const { chosen, totals } = await scores.outcome({ weight: 1, taint: false });
  return [...totals.map(({ name, total }) => `${name} ${total}`), `chosen: ${chosen}`];
}
