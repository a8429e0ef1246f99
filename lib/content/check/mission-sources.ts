/** A mission with a bug shows a lab's reference solution as the source to fix, so the policy on references decides who can complete it. */
import type { MissionListing } from "@/lib/contract/mission";
import { missionsWithoutSource } from "../course/missions-without-source";
import { manifestFile } from "../course/manifest";
import type { CourseManifest } from "../model/types";
import { warningAt, type ContentIssue } from "../issues/issue";

/** @param source the text of the author's course.yaml */
export function checkMissionSources(
  { references = "always", modules }: CourseManifest,
  missions: readonly MissionListing[],
  source: string,
): ContentIssue[] {
  const labs = modules.flatMap(({ lessons }) => lessons.flatMap((lesson) => lesson.labs));
  const blocked = missionsWithoutSource(missions, references, labs);
  if (blocked.length === 0) return [];
  const line = source.split("\n").findIndex((text) => text.startsWith("references:")) + 1;
  const leftOut = new Set(
    blocked.flatMap(({ sourceLabs = [] }) => sourceLabs.filter((lab) => !labs.includes(lab))),
  );
  const advice =
    references === "never"
      ? "Use `after-pass` or `always` to offer them"
      : `Nobody can pass a lab that the course leaves out, so use \`always\`, or add these labs: ${[...leftOut].join(", ")}`;
  const message = `with \`references: ${references}\`, students cannot open the source that they have to fix in these missions: ${blocked.map(({ id }) => id).join(", ")}. ${advice}`;
  return [warningAt("mission-source", manifestFile, line || 1, message)];
}
