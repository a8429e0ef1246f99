/** Estimates the time of a built-in lab's stages from their lines, instructions and hints. */
import path from "node:path";
import type { Root, RootContent } from "mdast";
import { toString } from "mdast-util-to-string";
import { splitHints } from "@/lib/content/read/lab-texts";
import { parseMdxText } from "@/lib/content/document/lesson-document";
import { measureMainPath } from "@/lib/content/document/reading-time";
import type { LabManifest } from "@/lib/contract/lab";
import { allStages } from "@/lib/contract/open-problem";
import { stageName } from "@/lib/contract/stages";
import { readText } from "@/lib/files";
import { locales, type Locale } from "@/lib/i18n/locales";
import type { LabSources } from "@/lib/lab-folder/sources";
import { countStageLines, type CountedLab } from "@/lib/grader/publish/stages/stage-lines";

export interface StageSize {
  readonly id: string;
  readonly lines: number;
  /** The minutes to find the steps, if the task leaves them to the student. Otherwise 0. */
  readonly thought: number;
  /** A minute for each line, the time to read the stage's instructions, and the thought. */
  readonly minutes: number;
}

// Both are in minutes.
const thoughtPerLine = 0.5;
const leastThought = 3;

/** The minutes that lab.ts must state. Only a stage without computed thought may add its own. */
export function requiredMinutes({ thought, minutes }: StageSize, stated = 0): number {
  return thought > 0 ? minutes : Math.max(minutes, stated);
}

type SizedLab = CountedLab & Pick<LabManifest, "openProblem">;

export function measureStages(
  lab: SizedLab,
  { folder, solution }: Pick<LabSources, "folder" | "solution">,
): StageSize[] {
  const counts = shareWithExtensions(countStageLines(lab, solution), lab);
  const readings = locales.map((locale) => readingMinutes(lab, folder, locale));
  const hints = splitHints(readText(path.join(folder, "hints", "en.mdx")) ?? "");
  return lab.groups.map(({ id, title }, index) => {
    const lines = counts[index]!;
    const reading = Math.max(...readings.map((minutes) => minutes[index]!));
    const hasStepsHint = hints.some((hint) => hint.title === `${stageName(title.en)}: The steps`);
    const thought = hasStepsHint ? Math.max(leastThought, Math.ceil(lines * thoughtPerLine)) : 0;
    return { id, lines, thought, minutes: lines + reading + thought };
  });
}

/** Unless it is given, a stage without lines extends the stage before it, and shares its lines. */
function shareWithExtensions(counts: readonly number[], { groups }: CountedLab): number[] {
  const runs: number[][] = [];
  for (const [index, count] of counts.entries()) {
    if (count > 0 || runs.length === 0 || groups[index]!.isGiven) runs.push([]);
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
  return trees.map((tree) => measureMainPath(tree).readingMinutes);
}
