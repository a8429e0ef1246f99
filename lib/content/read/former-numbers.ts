/**
 * A course may have replaced a lab's instructions or hints before the lab's stages were split. Its
 * headings then have the stages' former numbers.
 */
import type { LabManifest } from "@/lib/contract/lab";
import { selectStages } from "@/lib/contract/split-stages";

const stageHeading = /^(## (?:Stage|阶段) )(\d+)/gm;

/** Gives such headings the numbers of the stages that they cover now, as in "Stage 3, 14 · The store". */
export function renumberStages(
  text: string,
  { groups, formerOrder }: Pick<LabManifest, "groups" | "formerOrder">,
): string {
  if (!formerOrder) return text;
  const numbers = [...text.matchAll(stageHeading)].map((match) => Number(match[2]));
  if (numbers.some((number) => number > formerOrder.length)) return text;
  return text.replace(stageHeading, (heading, start: string, number: string) => {
    const id = formerOrder[Number(number) - 1];
    if (id === undefined) return heading;
    const current = selectStages(groups, [id]).map((stage) => groups.indexOf(stage) + 1);
    return start + current.join(start.includes("Stage") ? ", " : "、");
  });
}
