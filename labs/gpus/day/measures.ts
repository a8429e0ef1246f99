import {
  DAY,
  GPUS_PER_NODE,
  gpusOf,
  NODES,
  PATIENCE,
  QUOTA,
  type Team,
  TEAMS,
} from "../starter/day";
import type { PlayedDay } from "./simulate";

/** Each measure is a share from 0 to 1. */
export interface Measures {
  readonly utilization: number;
  readonly waiting: number;
  readonly fairness: number;
}

/** A period in which a team's numbers of GPUs stay the same. */
export interface Period {
  readonly from: number;
  readonly to: number;
  /** The GPUs that do work which is not lost later. */
  readonly working: number;
  /** The GPUs of all its jobs that have arrived and not finished. */
  readonly wanted: number;
}

export function measure(day: PlayedDay): Measures {
  let work = 0;
  for (const { job, from, kept } of day.runs) work += gpusOf(day.jobs[job]!.job) * (kept - from);
  const waits = waitsOf(day);
  let points = 0;
  for (const { job } of day.jobs)
    points += PATIENCE[job.kind] / (PATIENCE[job.kind] + waits[job.id]!);
  return {
    utilization: work / (NODES * GPUS_PER_NODE * DAY),
    waiting: points / day.jobs.length,
    fairness: Math.min(...TEAMS.map((team) => quotaServed(periodsOf(day, team)))),
  };
}

/** The minutes for which each job made no progress, by its id. Lost work counts as waiting. */
export function waitsOf({ jobs, runs, ends }: PlayedDay): number[] {
  const waits = jobs.map(({ job }) => ends[job.id]! - job.arrival);
  for (const { job, from, kept } of runs) waits[job]! -= kept - from;
  return waits;
}

export function periodsOf({ jobs, runs, ends }: PlayedDay, team: Team): Period[] {
  const changes = new Map<number, { working: number; wanted: number }>();
  const change = (time: number, field: "working" | "wanted", gpus: number): void => {
    const found = changes.get(time) ?? { working: 0, wanted: 0 };
    found[field] += gpus;
    changes.set(time, found);
  };
  for (const { job } of jobs) {
    if (job.team !== team) continue;
    change(job.arrival, "wanted", gpusOf(job));
    change(ends[job.id]!, "wanted", -gpusOf(job));
  }
  for (const { job: id, from, kept } of runs) {
    const { job } = jobs[id]!;
    if (job.team !== team) continue;
    change(from, "working", gpusOf(job));
    change(kept, "working", -gpusOf(job));
  }
  const times = [...Int32Array.from(changes.keys()).sort()];
  let working = 0;
  let wanted = 0;
  return times.slice(0, -1).map((from, index) => {
    working += changes.get(from)!.working;
    wanted += changes.get(from)!.wanted;
    return { from, to: times[index + 1]!, working, wanted };
  });
}

/** The share that a team got of the GPU time that it wanted within its quota. */
export function quotaServed(periods: readonly Period[]): number {
  let got = 0;
  let owed = 0;
  for (const { from, to, working, wanted } of periods) {
    got += Math.min(working, QUOTA) * (to - from);
    owed += Math.min(wanted, QUOTA) * (to - from);
  }
  return owed === 0 ? 1 : got / owed;
}
