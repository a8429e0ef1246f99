/** Estimates the time of a built-in lab's stages from their lines and their instructions. */
import path from "node:path";
import type { Root, RootContent } from "mdast";
import { toString } from "mdast-util-to-string";
import { parseMdxText } from "@/lib/content/read/lesson-document";
import { mainPathOf } from "@/lib/content/read/reading-time";
import type { LabManifest } from "@/lib/contract/lab";
import { allStages } from "@/lib/contract/open-problem";
import { stageName } from "@/lib/contract/stages";
import { readText } from "@/lib/files";
import { locales, type Locale } from "@/lib/i18n/locales";
import type { LabSources } from "@/lib/lab-folder/sources";
import { countStageLines, type CountedLab } from "./stage-lines";

export interface StageSize {
  readonly id: string;
  readonly lines: number;
  /** A minute for each line, and the time to read the stage's instructions. */
  readonly minutes: number;
}

type SizedLab = CountedLab & Pick<LabManifest, "openProblem">;

export function measureStages(
  lab: SizedLab,
  { folder, solution }: Pick<LabSources, "folder" | "solution">,
): StageSize[] {
  const lines = shareWithExtensions(countStageLines(lab, solution));
  const readings = locales.map((locale) => readingMinutes(lab, folder, locale));
  return lab.groups.map(({ id }, index) => {
    const reading = Math.max(...readings.map((minutes) => minutes[index]!));
    return { id, lines: lines[index]!, minutes: lines[index]! + reading };
  });
}

/** A stage without lines of its own extends the code of the stage before it, so they share those. */
function shareWithExtensions(counts: readonly number[]): number[] {
  const runs: number[][] = [];
  for (const count of counts) {
    if (count > 0 || runs.length === 0) runs.push([]);
    runs.at(-1)!.push(count);
  }
  return runs.flatMap((run) => run.map(() => Math.ceil(run[0]! / run.length)));
}

/** The minutes for each stage's section. The first stage also has the sections that all share. */
function readingMinutes(lab: SizedLab, folder: string, locale: Locale): number[] {
  const file = path.join(folder, "instructions", `${locale}.mdx`);
  const nodes = parseMdxText(file, readText(file) ?? "").document?.tree.children ?? [];
  const headings = allStages(lab).map(({ title }) => `${stageName(title[locale])} ·`);
  const sections = headings.map((): RootContent[] => []);
  let current = 0;
  for (const node of nodes) {
    if (node.type === "heading" && node.depth === 2) {
      const named = headings.findIndex((heading) => toString(node).startsWith(heading));
      current = Math.max(0, named);
    }
    sections[current]!.push(node);
  }
  const trees = sections.map((children): Root => ({ type: "root", children }));
  return trees.map((tree) => mainPathOf(tree).readingMinutes);
}
