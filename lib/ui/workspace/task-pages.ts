import { stageName } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";

interface Stage {
  readonly id: string;
  readonly title: Text;
}

/** The task's page with the lab's introduction. Every other page has the id of its stage. */
export const overview = "#overview";

/** Whether a heading starts with a stage's name. Either language matches, because the text may be untranslated. */
export function namesStage(heading: string, title: Text): boolean {
  return matchedLength(heading, title) > 0;
}

/** The length of the stage's name that a heading starts with, or 0. */
function matchedLength(heading: string, { en, zh }: Text): number {
  const text = heading.trim();
  const names = [en, zh]
    .map(stageName)
    .filter((name) => text.startsWith(name) && !/^\d/.test(text.slice(name.length)));
  return Math.max(0, ...names.map(({ length }) => length));
}

/**
 * The pages on which each section of a lab's instructions is shown. The sections before the first stage are the overview, which also
 * stands in for a stage that has no section. Those after the last stage, such as a summary of the API, are on every page.
 */
export function pagesOfSections(headings: readonly string[], stages: readonly Stage[]): string[][] {
  const allIds = stages.map(({ id }) => id);
  const idsByHeading = headings.map((heading) => findStagesNamedBy(heading, stages));
  const idsWithSection = new Set(idsByHeading.flat());
  const idsWithoutSection = allIds.filter((id) => !idsWithSection.has(id));
  const lastStageSection = idsByHeading.findLastIndex((ids) => ids.length > 0);
  // A section that names no stage stays on the pages of the section before it.
  let pages = [overview, ...idsWithoutSection];
  return idsByHeading.map((ids, index) => {
    if (index > lastStageSection) return [overview, ...allIds];
    if (ids.length > 0) pages = ids;
    return pages;
  });
}

/** The ids of the stages with the longest name that a heading starts with: "Part II" also starts with "Part I". Stages may share a name. */
function findStagesNamedBy(heading: string, stages: readonly Stage[]): string[] {
  const matches = stages.map(({ id, title }, index) => ({
    id,
    number: index + 1,
    length: matchedLength(heading, title),
  }));
  const longest = Math.max(1, ...matches.map(({ length }) => length));
  // A heading such as "Stage 3, 14" also names the stages with its further numbers.
  const further = /^(?:(?:, |、)\d+)+/.exec(heading.trim().slice(longest))?.[0];
  const furtherNumbers = further?.match(/\d+/g)?.map(Number) ?? [];
  return matches
    .filter(({ length, number }) => length === longest || furtherNumbers.includes(number))
    .map(({ id }) => id);
}
