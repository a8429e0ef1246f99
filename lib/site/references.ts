import { LRUCache } from "lru-cache";
import type { Viewer } from "@/lib/auth/viewer";
import { missionItem } from "@/lib/classes/model/item";
import { checkAndRecordReferenceView } from "@/lib/classes/secrecy/references";
import { referenceMatcher } from "@/lib/classes/scoring/reference-share";
import { getAllMissions } from "@/lib/content";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { LabSolutions } from "@/lib/contract/solutions";
import { database } from "@/lib/db";
import { findLab, readSolution, readSolutions } from "./labs";
import { referencePolicy } from "./reference-policy";

/** A lab's solutions and trade-offs, if the site, the course and the viewer's classes allow it. */
export async function solutionsFor(
  viewer: Viewer | null,
  lab: LabManifest,
  locale: string,
): Promise<LabSolutions> {
  const policy = await referencePolicy();
  const missions = (await getAllMissions()).filter((each) => each.sourceLabs?.includes(lab.id));
  const neededBy = missions.map(({ id }) => missionItem(id));
  await checkAndRecordReferenceView(database(), viewer, lab.id, policy, new Date(), neededBy);
  return readSolutions(lab, locale);
}

/** A matcher holds the hashes of a lab's starter and reference, so it is computed only once. */
const matchers = new LRUCache<LabManifest, ReturnType<typeof referenceMatcher>>({
  max: 50,
  fetchMethod: async (lab) => referenceMatcher(lab, await readSolution(lab)),
});

/**
 * How much of the student's own code also occurs in the lab's reference solution, from 0 to 1,
 * rounded down to two decimals. It is 0 for an unknown lab, and for code that is too short to
 * compare.
 */
export async function referenceShare(labId: string, files: SourceFiles): Promise<number> {
  const lab = await findLab(labId);
  const share = (lab && (await matchers.fetch(lab))?.(files)?.share) ?? 0;
  return Math.floor(share * 100) / 100;
}
