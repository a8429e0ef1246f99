/** Compares a Vitest lab's headings, test files and hidden files. */
import path from "node:path";
import { readText } from "@/lib/files";
import { listScripts, listTestFiles, type VitestFile } from "@/lib/grader/publish/vitest/folder";
import { readReadme, type Readme, type StageSection } from "@/lib/grader/publish/vitest/readme";
import { testFileEnding } from "@/lib/contract/lab-layout";

/** Matches the end of a name that was probably meant to say "hidden". */
const meantHidden = /[-_.](h[iden]{3,7}|secret|private)$/i;

/**
 * @param helpers the files that the tests import
 * @returns a line for each mismatch, which starts with a file's name
 */
export function findStageMismatches(folder: string, helpers: readonly string[]): string[] {
  const files = listTestFiles(folder);
  const visible = files.filter(({ hidden }) => !hidden);
  const en = readReadme(folder, "en");
  const zh = readReadme(folder, "zh");
  const readmes = en.name === zh.name ? [en] : [en, zh];
  const unused = listScripts(folder).filter(
    (name) => !testFileEnding.test(name) && !helpers.includes(name) && declaresTests(folder, name),
  );
  return [
    ...readmes.flatMap((readme) => compareHeadings(readme, visible)),
    ...visible.flatMap((file) => checkOrder(file, visible, readmes)),
    ...files.flatMap((file) => checkName(file, visible)),
    ...unused.map((name) => `${name}: these tests never run. End the file's name with .test.ts.`),
  ];
}

function declaresTests(folder: string, name: string): boolean {
  return /^(describe|it|test)[.(]/m.test(readText(path.join(folder, name)) ?? "");
}

function compareHeadings({ name, stages }: Readme, visible: readonly VitestFile[]): string[] {
  if (stages.length === 0) return [];
  const headings = stages.flatMap(({ number, line }, index) => {
    if (!visible[number - 1])
      return `${name}:${line}: stage ${number} has no test file. The stages are ${visible.map((file) => file.name).join(", ")}.`;
    const isRepeated = stages.findIndex((other) => other.number === number) < index;
    return isRepeated ? `${name}:${line}: an earlier heading is stage ${number} too.` : [];
  });
  const unnamed = visible.flatMap((file, index) =>
    stages.some(({ number }) => number === index + 1)
      ? []
      : `${file.name}: this is stage ${index + 1}, but ${name} has no heading "## Stage ${index + 1}: …".`,
  );
  return [...headings, ...unnamed];
}

/** The files' names decide their order, whatever the headings say. */
function checkOrder(
  file: VitestFile,
  visible: readonly VitestFile[],
  readmes: readonly Readme[],
): string[] {
  const sections = readmes.flatMap(({ stages }) => stages);
  const number = visible.indexOf(file) + 1;
  const ownSections = sections.filter((section) => section.number === number);
  if (ownSections.length === 0 || visible.length < 2) return [];
  const mentions = (text: string): boolean =>
    toWords(text).includes(toWords(file.subject).trimEnd());
  const isNamed = ({ title }: StageSection): boolean => mentions(title);
  const numberInName = Number(/^\d+/.exec(path.posix.basename(file.name))?.[0] ?? NaN);
  const start = `${file.name}: by the order of the files' names, this is stage ${number}, "${ownSections[0]?.title}"`;
  const remedy = "Start each test file's name with its stage's number, as in 2-retry.test.ts.";
  if (ownSections.some(isNamed)) return [];
  const other = sections.find(
    (section) => section.number === numberInName && numberInName !== number,
  );
  const likelySection = other ?? sections.find(isNamed);
  if (likelySection) {
    return [
      `${start}, but it seems to be stage ${likelySection.number}, "${likelySection.title}". ${remedy}`,
    ];
  }
  // Without a number, only a section that alone mentions the file confirms the order.
  const mentioning = sections.filter(({ text }) => mentions(text));
  const isConfirmed = mentioning[0]?.number === number;
  return Number.isNaN(numberInName) && !isConfirmed
    ? [`${start}. To be sure of that: ${remedy}`]
    : [];
}

const toWords = (text: string): string =>
  ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ")} `;

function checkName(
  { name, subject, stage, hidden }: VitestFile,
  visible: readonly VitestFile[],
): string[] {
  if (!hidden) {
    // "hide" and "hind" fit the pattern, but are not taken for typos.
    return meantHidden.test(subject) && !/hi(nd|de)$/i.test(subject)
      ? [
          `${name}: students see this file, as a stage of its own. To hide it, end its name with .hidden.test.ts.`,
        ]
      : [];
  }
  const isMisplaced =
    subject !== "" &&
    visible.length > 1 &&
    !visible.some((file) => file.subject.toLowerCase() === subject.toLowerCase());
  const subjects = visible.map((file) => file.subject).join(", ");
  return isMisplaced
    ? [
        `${name}: no stage is named "${subject}", so these tests count toward "${stage}". Name the file after one of: ${subjects}.`,
      ]
    : [];
}
