/** Whose code each part of the finale is. */
import { labsOf, type Part } from "@/cluster/finale/outline";
import type { Decision } from "@/cluster/finale/protocol";
import { listOwnFiles } from "../store/partial-solution-files";
import type { Compiled, OwnParts } from "../store/services";

export type Author = "mine" | "partly" | "reference";

const authorOf = (areOwn: readonly boolean[]): Author =>
  !areOwn.includes(true) ? "reference" : areOwn.includes(false) ? "partly" : "mine";

/** A part is the student's if each of its files that decides something in the finale is. */
export function authorOfPart(part: Part, files: Compiled["files"]): Author {
  const isOwn = (lab: string, file: string): boolean => listOwnFiles(files[lab]).includes(file);
  return authorOf(labsOf(part).flatMap((lab) => part.files[lab]!.map((file) => isOwn(lab, file))));
}

/** Whether a lab's running files come from a draft, which no test has checked. */
export const runsDraft = (lab: string, { own, origins }: OwnParts): boolean =>
  lab in own && origins?.[lab] === "draft";

type Gap = "unavailable" | "incomplete" | "edited" | "draftEdited";

/**
 * Why a lab whose stages are done doesn't run all of the student's latest code.
 * @param isEdited whether the draft differs from the files that run
 */
export function findGap(
  part: Part,
  lab: string,
  running: OwnParts,
  isEdited: boolean,
): Gap | undefined {
  if (!running.own[lab]) return "unavailable";
  const own = listOwnFiles(running.files[lab]);
  if (part.files[lab]!.some((file) => !own.includes(file))) return "incomplete";
  if (!isEdited) return undefined;
  return runsDraft(lab, running) ? "draftEdited" : "edited";
}

export const authorOfDecisions = (decisions: readonly Decision[]): Author =>
  authorOf(decisions.map(({ isOwn }) => isOwn));

/** The student's files of these labs, by `lab/file`. They hold nothing of a reference or a starter's unfinished files. */
export function ownSources(
  labs: readonly string[],
  files: Compiled["files"],
): Record<string, string> {
  const entries = labs.flatMap((lab) =>
    listOwnFiles(files[lab]).map((file) => [`${lab}/${file}`, files[lab]![file]!]),
  );
  return Object.fromEntries(entries);
}
