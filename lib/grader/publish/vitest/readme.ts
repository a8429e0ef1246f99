/** Reads what a Vitest lab takes from its README. */
import path from "node:path";
import { readmeTitle } from "../../../contract/lab-layout";
import { readText } from "../../../files";

/** A section such as `## Stage 2: Lost messages`. */
export interface StageSection {
  readonly number: number;
  /** The heading without "Stage 2:". It may be empty. */
  readonly title: string;
  readonly line: number;
  readonly text: string;
}

export interface Readme {
  /** The file's name. */
  readonly name: string;
  readonly title?: string;
  /** The first sentence of the first paragraph. */
  readonly summary?: string;
  readonly stages: readonly StageSection[];
}

const fencedCode = /^(```|~~~)[^]*?^\1/gm;
/** Matches `## Stage 2: Title` and `## 阶段 2：标题`. The groups are the number and the title. */
const stageHeading = /^#{2,3} +(?:Stage|阶段) *(\d+)(?!\d)[ :：·.、—–-]*(.*?)(?: [ #]*)?\r?$/gm;

/** Removes Markdown's links, backticks and bold marks, and keeps their text. */
const toPlain = (markup?: string): string | undefined =>
  markup?.replace(/\[([^\]]*)\](?:\([^)]*\)|\[[^\]]*\])|`|\*\*/g, "$1").replace(/\s+/g, " ");

export function readReadme(folder: string, language: string): Readme {
  const translation = readText(path.join(folder, `README.${language}.md`));
  const text = (translation ?? readText(path.join(folder, "README.md")) ?? "").normalize();
  // Code blocks become empty lines, so that line numbers stay the same.
  const withoutCode = text.replace(fencedCode, (code) => code.replace(/.+/g, ""));
  // The page hides an author's comments, so the summary must not have them.
  const prose = withoutCode.replace(/<!--[^]*?-->|^#.*/gm, "");
  const paragraph = prose.split(/\n\s*\n/).find((block) => /^\s*[\p{L}`]/u.test(block));
  const sentence = paragraph?.trim().split(/(?<=[.!?])\s+(?=\p{Lu})|(?<=。)/u)[0];
  return {
    name: translation ? `README.${language}.md` : "README.md",
    title: toPlain(readmeTitle.exec(text)?.[1]),
    summary: toPlain(sentence),
    stages: listStageSections(withoutCode),
  };
}

function listStageSections(text: string): StageSection[] {
  const headings = [...text.matchAll(stageHeading)];
  return headings.map(({ 1: number, 2: title, index }, position) => ({
    number: Number(number),
    title: toPlain(title) ?? "",
    line: text.slice(0, index).split("\n").length,
    text: text.slice(index, headings[position + 1]?.index),
  }));
}
