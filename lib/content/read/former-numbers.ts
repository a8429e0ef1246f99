/**
 * A course may have replaced a lab's instructions or hints before the lab's stages were split. Its
 * headings then have the stages' former numbers.
 */
import type { LabManifest } from "@/lib/contract/lab";
import { selectStages } from "@/lib/contract/split-stages";

/** A heading may name several stages, as in "Stages 3 and 4". */
const stageHeading = /^(## (?:Stages?|阶段) )(\d+(?:(?:,? and |, |、)\d+)*)/gm;

const readNumbers = (list = ""): number[] => list.match(/\d+/g)?.map(Number) ?? [];

/** Gives such headings the numbers of the stages that they cover now, as in "Stage 3, 14 · The store". */
export function renumberStages(
  text: string,
  { groups, formerOrder }: Pick<LabManifest, "groups" | "formerOrder">,
): string {
  if (!formerOrder) return text;
  const numbers = [...text.matchAll(stageHeading)].flatMap((match) => readNumbers(match[2]));
  if (numbers.some((number) => number > formerOrder.length)) return text;
  return text.replace(stageHeading, (heading, start: string, list: string) => {
    const ids = readNumbers(list).flatMap((number) => formerOrder[number - 1] ?? []);
    if (ids.length === 0) return heading;
    const current = selectStages(groups, ids).map((stage) => groups.indexOf(stage) + 1);
    return start + current.join(start.includes("Stage") ? ", " : "、");
  });
}
