import { readFileSync } from "node:fs";
import path from "node:path";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { decodeText } from "@/lib/content/files/decode";
import { writtenLessons } from "@/lib/content/course/manifest";
import { finding, type Finding } from "./finding";
import type { LabSources } from "@/lib/lab-folder/sources";

/**
 * Checks that a lab builds only on earlier labs. Otherwise its student would see the reference
 * solution of a lab that they have yet to write.
 */
export function orderFindings(
  root: string,
  { definition }: Pick<LabSources, "definition">,
): Finding[] {
  // A course may reorder the built-in labs, or leave out one that another builds on.
  const orderedLabs = builtInLabs.has(definition.id) ? [...builtInLabs] : labsInOrder(root);
  const isLeftOut = (lab: string) => builtInLabs.has(lab) && !orderedLabs.includes(lab);
  const earlierLabs = orderedLabs.slice(0, Math.max(0, orderedLabs.indexOf(definition.id)));
  return [
    finding(
      "it builds on labs that come before it in the course",
      definition.buildsOn
        .filter((other) => !earlierLabs.includes(other) && !isLeftOut(other))
        .join(", "),
    ),
  ];
}

/** Ids of the labs in the order of study. */
export function labsInOrder(root: string): string[] {
  const text = decodeText(readFileSync(path.join(root, "content", "course.yaml")));
  return writtenLessons(text).flatMap(({ labs = [] }) => labs);
}
