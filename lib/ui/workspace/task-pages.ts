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
  const named = headings.map((heading) => stagesNamedBy(heading, stages));
  const ids = stages.map(({ id }) => id);
  const withoutSection = ids.filter((id) => !named.flat().includes(id));
  const last = named.findLastIndex((found) => found.length > 0);
  return named.map((_, index) => {
    if (index > last) return [overview, ...ids];
    const own = named.slice(0, index + 1).findLast((found) => found.length > 0);
    return own ?? [overview, ...withoutSection];
  });
}

/** The ids of the stages with the longest name that a heading starts with: "Part II" also starts with "Part I". Stages may share a name. */
function stagesNamedBy(heading: string, stages: readonly Stage[]): string[] {
  const lengths = stages.map(({ title }) => matchedLength(heading, title));
  const longest = Math.max(1, ...lengths);
  // A heading such as "Stage 3, 14" also names the stages with its further numbers.
  const further = /^(?:(?:, |、)\d+)+/.exec(heading.trim().slice(longest))?.[0];
  const numbers = further?.match(/\d+/g)?.map(Number) ?? [];
  const isNamed = (index: number) => lengths[index] === longest || numbers.includes(index + 1);
  return stages.flatMap(({ id }, index) => (isNamed(index) ? [id] : []));
}
