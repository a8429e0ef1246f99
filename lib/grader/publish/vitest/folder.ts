/** Reads a lab that has Vitest files in place of a tests.ts. */
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import {
  defineLab,
  type LabDefinition,
  type LabFile,
  type LabSettings,
} from "../../../contract/lab";
import { hasVitestLayout, isStudentFile, testFileEnding } from "../../../contract/lab-layout";
import { addAliases, readPathAliases, type PathAlias } from "../../../contract/path-aliases";
import { toText } from "../../../contract/text";
import { dropNumber, toStageId } from "../../../contract/title-ids";
import { readText } from "../../../files";
import { LabError } from "../lab-error";
import { readReadme } from "./readme";

const defaultMinutes = 15;

export interface VitestFile {
  /** Its path in the lab's folder. */
  readonly name: string;
  /** The name without its number and endings: "queue" for `1-queue.hidden.test.ts`. */
  readonly subject: string;
  readonly stage: string;
  readonly hidden: boolean;
}

export function isVitestLab(folder: string): boolean {
  // Only a folder that may be one is searched in depth.
  const names = readdirSync(folder);
  if (!names.includes("solution") || names.includes("tests.ts")) return false;
  return hasVitestLayout(listScripts(folder));
}

export function refuseLab(folder: string, problems: readonly string[]): never {
  const lines = problems.map((problem) => `labs/${path.basename(folder)}/${problem}`);
  throw new LabError(lines.join("\n"));
}

/** If starter/ and solution/ both have a test file, the solution's copy counts. */
function listTestPaths(folder: string): string[] {
  const all = listScripts(folder).filter((name) => testFileEnding.test(name));
  const isCopy = (name: string) =>
    name.startsWith("alternative/") ||
    (name.startsWith("starter/") && all.includes(name.replace("starter/", "solution/")));
  const { compare } = new Intl.Collator("en", { numeric: true });
  const compareNames = (a: string, b: string) =>
    compare(path.posix.basename(a), path.posix.basename(b)) || compare(a, b);
  return all.filter((name) => !isCopy(name)).sort(compareNames);
}

/** Lists the test files in the order of their stages. */
export function listTestFiles(folder: string): VitestFile[] {
  const names = listTestPaths(folder);
  const subjects = new Set<string>();
  const files = names.map((name) => {
    const [base = "", parent] = name.replace(testFileEnding, "").split("/").reverse();
    const stem = dropNumber(base);
    const plainStem = stem.replace(/(^|[-_.])hidden$/i, "");
    const hidden = plainStem !== stem;
    // Files in different folders may have the same name.
    const subject =
      parent && !hidden && subjects.has(plainStem) ? `${parent} ${plainStem}` : plainStem;
    if (!hidden) subjects.add(subject);
    return { name, subject, stage: toStageId(subject), hidden };
  });
  const visible = files.filter(({ hidden }) => !hidden);
  const misnamed = visible.find(({ name }) => /hidden/i.test(name));
  if (misnamed) {
    refuseLab(folder, [
      `${misnamed.name}:1: students would see this file. End its name with .hidden.test.ts, or remove "hidden" from it.`,
    ]);
  }
  const stages = visible.map(({ stage }) => stage);
  const lastStageId =
    stages.at(-1) ?? refuseLab(folder, [`${names[0]}: add a test file that is not hidden.`]);
  const duplicate = visible.find(({ stage }, index) => stages.indexOf(stage) < index);
  if (duplicate) {
    refuseLab(folder, [
      `${duplicate.name}: another file is already the stage "${duplicate.stage}". Rename one.`,
    ]);
  }
  // A hidden file that is named like no visible one belongs to the last stage.
  return files.map((file) =>
    stages.includes(file.stage) ? file : { ...file, stage: lastStageId },
  );
}

/** Lists the scripts below a folder, with forward slashes. */
export function listScripts(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll(path.sep, "/"))
    .filter((name) => /\.[cm]?[jt]sx?$/.test(name) && !/(^|\/)(\.|node_modules\/)/.test(name))
    .sort();
}

/** Lists the student code in starter/ or solution/. */
export function listStudentScripts(part: string): string[] {
  const all = listScripts(part);
  return all.filter((name) => isStudentFile(name, all));
}

/** Students edit the files that the solution changes. The starter's other files are read-only. */
function listStudentFiles(folder: string): LabFile[] {
  const read = (part: string, name: string) => readText(path.join(folder, part, name));
  const solved = listStudentScripts(path.join(folder, "solution"));
  const edited = solved.filter((name) => read("solution", name) !== read("starter", name));
  if (edited.length === 0)
    refuseLab(folder, ["solution/ needs a .ts or .js file that differs from the one in starter/."]);
  const given = listStudentScripts(path.join(folder, "starter")).filter(
    (name) => !edited.includes(name),
  );
  return [
    ...edited.map((name) => ({ path: name })),
    ...given.map((name) => ({ path: name, readonly: true })),
  ];
}

export const readLabAliases = (folder: string): PathAlias[] =>
  readPathAliases((name) => readText(path.join(folder, name)));

/** Takes from the folder whatever the lab's optional lab.ts leaves out. */
export function inferDefinition(folder: string, settings: LabSettings): LabDefinition {
  const id = path.basename(folder);
  if (!/^[a-z0-9][a-z0-9-]*$/.test(id))
    refuseLab(folder, [": name a lab's folder with lowercase letters, digits and hyphens."]);
  const { tests: _tests, stageTitles: _stageTitles, ...stated } = settings;
  const en = readReadme(folder, "en");
  const zh = readReadme(folder, "zh");
  const title = toText({ en: en.title ?? zh.title ?? id, zh: zh.title });
  const minutes = listTestFiles(folder).map(({ stage }) => [stage, defaultMinutes] as const);
  return defineLab({
    id,
    title,
    summary: { en: en.summary ?? title.en, zh: zh.summary ?? title.zh },
    points: 10,
    buildsOn: [],
    // The build finds it by running the starter.
    startsAt: "",
    ...stated,
    files: addAliases(stated.files ?? listStudentFiles(folder), readLabAliases(folder)),
    stages: { ...Object.fromEntries(minutes), ...stated.stages },
  });
}
