/** The form in which browsers, work files and accounts store a browser's evidence. */
import { type Evidence, joinPasses, type StageOutcome } from "@/lib/contract/evidence";

/** A stage whose tests have passed in a browser. Records from before 1.4 lack the optional fields. */
export interface StageRecord {
  readonly lab: string;
  readonly stage: string;
  readonly doneAt: number;
  readonly labVersion?: string | undefined;
  readonly result?: Exclude<StageOutcome, "failed"> | undefined;
}

export function toEvidence(record: StageRecord): Evidence {
  const { stage, doneAt, labVersion = "", result = "passed" } = record;
  return { stage, source: "browser", labVersion, result, at: doneAt };
}

export function toStageRecord(lab: string, pass: Evidence): StageRecord {
  const { stage, labVersion, result, at } = pass;
  const record = { lab, stage, doneAt: at };
  return {
    ...record,
    ...(labVersion && { labVersion }),
    ...(result === "passed-alone" && { result }),
  };
}

export function joinRecords(known: StageRecord | undefined, later: StageRecord): StageRecord {
  const joined = joinPasses(known && toEvidence(known), toEvidence(later));
  return toStageRecord(later.lab, joined);
}

/** Whether a record has anything that the known one lacks. */
export function addsTo(known: StageRecord | undefined, later: StageRecord): boolean {
  if (!known) return true;
  const before = toEvidence(known);
  const after = joinPasses(before, toEvidence(later));
  return (["labVersion", "result", "at"] as const).some((key) => before[key] !== after[key]);
}
