/** Which code each part of the cluster runs. */
import { labOfRevision, revisionName } from "@/lib/contract/mission";
import type { ComponentOverrides, Recording } from "@/lib/contract/recording";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import { swappableParts } from "@/cluster/live/swappable-parts";
import type { Compiled } from "./services";

export type Source = "mine" | "reference" | "mistake";

export interface PartChoice {
  readonly sources: Readonly<Record<string, Source>>;
  /** In a mission with a bug: the revision that the student has deployed, by lab. */
  readonly deployed: Readonly<Record<string, string>>;
  readonly failedTests?: ComponentOverrides["failedTests"];
}

/** In a mission with a bug, only the revisions that the student deploys replace the references. */
export function getComponentOverrides(
  { sources, deployed, failedTests = {} }: PartChoice,
  { own }: Compiled,
  hasBug: boolean,
): ComponentOverrides {
  if (hasBug) {
    const revisions = Object.values(deployed);
    const failed = Object.entries(failedTests).filter(([name]) => revisions.includes(name));
    return {
      own: revisions,
      mistakes: [],
      ...(failed.length > 0 && { failedTests: Object.fromEntries(failed) }),
    };
  }
  return {
    own: Object.keys(own).filter((lab) => sources[lab] === "mine"),
    mistakes: Object.keys(sources).filter((lab) => sources[lab] === "mistake"),
  };
}

/** Every part that the student has written runs their code, unless they have chosen otherwise. */
export function preferOwn(
  parts: Compiled | undefined,
  chosen: PartChoice["sources"],
): PartChoice["sources"] {
  const mine = Object.keys(parts?.own ?? {}).map((lab) => [lab, "mine"] as const);
  const others = Object.entries(chosen).filter(([, source]) => source !== "mine");
  return Object.fromEntries([...mine, ...others]);
}

/** The choice that was in effect when a recording ended. */
export function choiceAtEnd(recording: Recording, hasBug: boolean): Partial<PartChoice> {
  const lastSwitch = recording.inputs.findLast((input) => input.type === "switch");
  const { own, mistakes, failedTests } = (lastSwitch ?? recording).lineup;
  if (hasBug) {
    return {
      deployed: Object.fromEntries(own.map((name) => [labOfRevision(name), name])),
      failedTests,
    };
  }
  const sourceOf = (lab: string): Source =>
    own.includes(lab) ? "mine" : mistakes.includes(lab) ? "mistake" : "reference";
  return { sources: Object.fromEntries(swappableParts.map(({ lab }) => [lab, sourceOf(lab)])) };
}

/** The name under which a text is deployed. A text that was deployed before keeps its name. */
export function revisionOf(lab: string, files: SourceFiles, known: Compiled["files"]): string {
  const names = Object.keys(known);
  return (
    names.find((name) => labOfRevision(name) === lab && sameFiles(known[name]!, files)) ??
    revisionName(lab, names.length + 1)
  );
}
