import { LRUCache } from "lru-cache";
import type { CodeMatcher } from "@/lib/classes/basics/grams";
import { prepareCodeMatcher } from "@/lib/classes/scoring/reference-share";
import { getLabTexts } from "@/lib/content";
import type { LabManifest } from "@/lib/contract/lab";
import { locales } from "@/lib/i18n/locales";
import { findLab, readSolutions, readStageMap } from "./labs";

/** The hashes of a lab's code and texts are computed only once. */
const prepared = new LRUCache<LabManifest, () => CodeMatcher>({ max: 50, fetchMethod: prepare });
const reportedAsBroken = new Set<string>();

async function prepare(lab: LabManifest): Promise<() => CodeMatcher> {
  const { files, translated } = await readSolutions(lab, "zh");
  const loaded = await Promise.all(locales.map((locale) => getLabTexts(lab.id, locale)));
  if (loaded.some((each) => each?.ok === false)) throw new Error("Its texts have errors.");

  const texts = loaded.flatMap((each) => (each?.ok ? Object.values(each.value.markdown) : []));
  const stageMap = await readStageMap(lab);
  return prepareCodeMatcher(lab, { references: [files, translated ?? {}], texts, stageMap });
}

/**
 * The matcher of an unknown lab finds no code. A lab with broken texts has none, because the code of
 * its hints would count as copied.
 */
export async function loadCodeMatcher(labId: string): Promise<CodeMatcher | undefined> {
  const lab = await findLab(labId);
  if (!lab) return () => [];

  try {
    const createMatcher = await prepared.forceFetch(lab);
    return createMatcher();
  } catch (error) {
    if (!reportedAsBroken.has(labId))
      console.error(`Submissions of the lab ${labId} are not checked for copies.`, error);
    reportedAsBroken.add(labId);
    return undefined;
  }
}
