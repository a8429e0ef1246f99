import { type Evidence, type EvidenceByLab, groupEvidence, wholeLab } from "./evidence";

/** Each entry is a lab's id, or `lab/stage`. */
interface Passes {
  /** These have passed in a browser. */
  readonly stages?: readonly string[];
  readonly verified?: readonly string[];
}

/** Makes the evidence of a run in a browser that has just passed these stages. */
export function passesNow(...stages: string[]): Evidence[] {
  const pass = { source: "browser", labVersion: "v1", result: "passed", at: Date.now() } as const;
  return stages.map((stage) => ({ ...pass, stage }));
}

/** Makes a student's evidence for a test. */
export function passesOf({ stages = [], verified = [] }: Passes): EvidenceByLab {
  function toEntry(name: string, source: Evidence["source"]): [string, Evidence[]] {
    const [lab = "", stage = wholeLab] = name.split("/");
    return [lab, [{ stage, source, labVersion: "v1", result: "passed", at: 1 }]];
  }
  return groupEvidence([
    ...stages.map((name) => toEntry(name, "browser")),
    ...verified.map((name) => toEntry(name, "server")),
  ]);
}
