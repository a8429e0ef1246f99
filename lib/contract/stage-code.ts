import { fingerprint } from "./fingerprint";
import type { LabFile } from "./lab";
import { stubMessage } from "./placeholder";
import type { Position, SourceFiles, TestReport } from "./report";
import { dropNumber, toStageId } from "./title-ids";
import type { DraftCode } from "./unsubmitted";

// Infers a student's progress on each stage of a lab from their files.

export interface StagedLab {
  readonly groups: readonly { readonly id: string; readonly isGiven?: boolean | undefined }[];
  readonly files: readonly Pick<LabFile, "path" | "stage" | "lastStage" | "readonly">[];
  readonly starter: SourceFiles;
}

/** A function that the starter leaves to the student. It throws "not written yet: <name>". */
export interface Stub {
  readonly name: string;
  readonly file: string;
  readonly stage: string;
}

const stubName = new RegExp(`(?:${stubMessage.en}|${stubMessage.zh})([\\w$#]+(?:\\.[\\w$#]+)*)`);
const stageComment = /^\s*(?:\/\*+|\*|\/\/)\s*(?:Stage|阶段|第)\s*(\d+)/;

/** Whether a line is a stub or a stage's comment, which starters have and students rarely write. */
export function isStarterLine(line: string): boolean {
  return stubName.test(line) || stageComment.test(line);
}

/** The id of the stage with which a line of a comment begins: "Stage 2. …". */
export function findNamedStage(lab: StagedLab, line: string): string | undefined {
  return lab.groups[Number(stageComment.exec(line)?.[1]) - 1]?.id;
}

/** The id of the stage in which a file is first needed. */
export function findFileStage(
  lab: StagedLab,
  { path, stage }: Pick<LabFile, "path" | "stage">,
): string | undefined {
  const namesake = lab.groups.find(({ id }) => isNamedLike(path, id));
  return stage ?? (namesake ?? lab.groups[0])?.id;
}

/** Whether two versions of a file differ only in comments, white space and the language of stubs. */
export function sameCode(one = "", other = ""): boolean {
  return one === other || normalizeCode(one) === normalizeCode(other);
}

/** A short hash of some files, which ignores the same differences as `sameCode`. */
export function fingerprintCode(files: SourceFiles, paths: readonly string[]): string {
  return fingerprint(paths.map((path) => normalizeCode(files[path] ?? "")).join("\n"));
}

/** The paths of the files that the student can change. */
export function listEditablePaths({ files }: Pick<StagedLab, "files">): string[] {
  return files.flatMap(({ path, readonly }) => (readonly ? [] : path));
}

/** Like `sameCode`, for all of a lab's files. */
export function sameProgram(one: SourceFiles, other: SourceFiles): boolean {
  return Object.keys(one).every((path) => sameCode(one[path], other[path]));
}

/** The code in which spaces and slashes matter. A tokenizer would be slow for every keystroke. */
const verbatim = [
  /"(?:\\.|[^"\\\n])*"/,
  /'(?:\\.|[^'\\\n])*'/,
  /`(?:\\[^]|[^`\\])*`/,
  // A slash after one of these signs starts a regular expression.
  /\/(?<=[(=,:[!&|?>]\s*\/)(?!\*)(?:\\.|[^/\\\n])+\//,
  /\\./,
  // A line break ends this statement.
  /\breturn *\r?\n/,
].map(({ source }) => source);
const ignored = /\/\*[^]*?(?:\*\/|$)|\/\/.*|\s+/;
const verbatimOrIgnored = new RegExp(`(${verbatim.join("|")})|${ignored.source}`, "g");

/** One attempt's stages ask about the same files, and the next attempt changes few of them. */
const normalized = new Map<string, string>();

function normalizeCode(text: string): string {
  if (normalized.size > 32) normalized.clear();
  const code =
    normalized.get(text) ??
    text.replaceAll(stubMessage.zh, stubMessage.en).replace(verbatimOrIgnored, "$1");
  normalized.set(text, code);
  return code;
}

/** One render of the results asks several times, and the answer needs every file's text. */
const touchedByFiles = new WeakMap<SourceFiles, { lab: object; stages: ReadonlySet<string> }>();

/** Ids of the stages that open a file whose code is no longer the starter's. */
export function touchedStages(
  lab: Omit<StagedLab, "groups">,
  files: SourceFiles,
): ReadonlySet<string> {
  const known = touchedByFiles.get(files);
  if (known?.lab === lab) return known.stages;
  const stages = new Set(
    lab.files.flatMap(({ path, stage }) =>
      stage && path in files && !sameCode(files[path], lab.starter[path]) ? [stage] : [],
    ),
  );
  touchedByFiles.set(files, { lab, stages });
  return stages;
}

const stubsByLab = new WeakMap<StagedLab, readonly Stub[]>();

/**
 * The starter's stubs, in order. A stub belongs to the stage that its comment or its class's comment
 * begins with ("Stage 2. …"), and otherwise to the stage of its file.
 */
export function stubsOf(lab: StagedLab): readonly Stub[] {
  const known = stubsByLab.get(lab);
  if (known) return known;
  const stubs: Stub[] = [];
  for (const file of lab.files.filter(({ readonly }) => !readonly)) {
    const fileStage = findFileStage(lab, file);
    let declarationStage: string | undefined;
    let memberStage: string | undefined;
    for (const line of (lab.starter[file.path] ?? "").split("\n")) {
      const named = findNamedStage(lab, line);
      if (line.startsWith("  ")) memberStage ??= named;
      else declarationStage ??= named;
      const name = stubName.exec(line)?.[1];
      const stage = memberStage ?? declarationStage ?? fileStage;
      if (name && stage) stubs.push({ name, file: file.path, stage });
      // A closing brace ends a class's member if it is indented by two spaces, and a declaration if
      // it is not indented.
      if (/^ {0,2}}$/.test(line)) memberStage = undefined;
      if (line === "}") declarationStage = undefined;
    }
  }
  stubsByLab.set(lab, stubs);
  return stubs;
}

/** Where a stub still is in the student's files. Undefined once they have replaced it. */
export function findStub({ name, file }: Stub, files: SourceFiles): Position | undefined {
  const hasMessage = Object.values(stubMessage).some((text) => files[file]?.includes(text + name));
  if (!hasMessage) return undefined;
  return findLine(file, files, (line) => line.includes(name) && stubName.exec(line)?.[1] === name);
}

function findLine(
  file: string,
  files: SourceFiles,
  matches: (line: string, index: number, lines: readonly string[]) => boolean,
): Position | undefined {
  const lines = (files[file] ?? "").split("\n");
  const index = lines.findIndex(matches);
  const line = lines[index];
  return line === undefined ? undefined : { file, line: index + 1, column: line.search(/\S/) + 1 };
}

/** The name of the stub that a failed test ran into, if any. The test may have caught its exception. */
export function stubBehind({ failure, logs }: TestReport): string | undefined {
  const texts = [failure?.thrown, failure?.message?.en, failure?.actual];
  const findName = (text = "") => stubName.exec(text)?.[1];
  return findName(texts.find(findName) ?? logs.find(({ text }) => findName(text))?.text);
}

/** Ids of the stages for which the files certainly hold none of the student's code. */
export function unwrittenStages(lab: StagedLab, files: SourceFiles): string[] {
  const changed = lab.files.filter(
    ({ path, readonly }) => !readonly && !sameCode(files[path], lab.starter[path]),
  );
  return lab.groups.flatMap(({ id }) => {
    const stubs = stubsOf(lab).filter(({ stage }) => stage === id);
    const onlyExtends = stubs.length === 0 && !lab.files.some(({ stage }) => stage === id);
    const extended = onlyExtends ? listStageFiles(lab, id) : [];
    const hasChanged = changed.some(({ path, stage }) => stage === id || extended.includes(path));
    const hasAllStubs = stubs.every((stub) => findStub(stub, files));
    return !hasChanged && hasAllStubs ? [id] : [];
  });
}

export function describeCode(lab: StagedLab, files: SourceFiles): DraftCode {
  return {
    fingerprint: fingerprintCode(files, listEditablePaths(lab)),
    unwritten: unwrittenStages(lab, files),
  };
}

/**
 * Whether the student has certainly not begun a stage: its own files are the starter's, and its
 * stubs have no new code in front of their `throw`.
 */
export function isUnstarted(lab: StagedLab, files: SourceFiles, stage: string): boolean {
  const stubs = stubsOf(lab).filter((stub) => stub.stage === stage);
  const hasOwnCode =
    stubs.length > 0 || lab.files.some((file) => file.stage === stage && !file.readonly);
  if (!hasOwnCode || touchedStages(lab, files).has(stage)) return false;
  const inEditedFiles = stubs.filter(({ file }) => files[file] !== lab.starter[file]);
  return inEditedFiles.every(
    (stub) => readCodeBefore(stub, files) === readCodeBefore(stub, lab.starter),
  );
}

/** The number of characters in front of a stub's message that identify its place. */
const stubContext = 32;

function readCodeBefore(stub: Stub, files: SourceFiles): string | undefined {
  const line = findStub(stub, files)?.line;
  if (line === undefined) return undefined;
  const lines = (files[stub.file] ?? "").split("\n", line);
  const code = normalizeCode(lines.join("\n"));
  return code.slice(0, code.lastIndexOf(stubMessage.en)).slice(-stubContext);
}

/**
 * Where to start work on a stage: at its first stub. If none is left, at a comment that names the
 * stage, or else in its file. A stage with no file of its own continues in the previous stage's.
 */
export function stageStart(
  lab: StagedLab,
  files: SourceFiles,
  stage: string,
): Position | Pick<Position, "file"> | undefined {
  const firstStub = (wanted: (stub: Stub) => boolean) =>
    stubsOf(lab).flatMap((stub) => (wanted(stub) && findStub(stub, files)) || [])[0];
  const index = lab.groups.findIndex(({ id }) => id === stage);
  const stageFiles = filesToSearch(lab, index);
  const findIn = (matches: (line: string) => boolean) =>
    stageFiles.flatMap(({ path }) => findLine(path, files, matches) ?? [])[0];
  const mention = new RegExp(`(?:Stage|阶段) ${index + 1}(?!\\d)`);
  const comment =
    findIn((line) => stageComment.exec(line)?.[1] === String(index + 1)) ??
    findIn((line) => mention.test(line));
  const found = firstStub((stub) => stub.stage === stage) ?? comment;
  if (found) return found;
  const reached = lab.groups
    .slice(0, index + 1)
    .flatMap(({ id }) => stageFiles.find((file) => file.stage === id) ?? []);
  const namesake = stageFiles.find(({ path }) => isNamedLike(path, stage));
  const file = (reached.at(-1) ?? namesake ?? stageFiles[0])?.path;
  if (file === undefined) return undefined;
  const isUntouched = sameCode(files[file], lab.starter[file]);
  const belowComment = isUntouched ? findLine(file, files, isBelowComment) : undefined;
  return firstStub((stub) => stub.file === file) ?? belowComment ?? { file };
}

/** The paths of the files in which the student writes a stage. */
export function listStageFiles(lab: StagedLab, stage: string): string[] {
  const index = lab.groups.findIndex(({ id }) => id === stage);
  const paths = filesToSearch(lab, index).map(({ path }) => path);
  const namesStages = lab.files.some((file) => file.stage !== undefined);
  const namesakes = namesStages ? [] : paths.filter((path) => isNamedLike(path, stage));
  return namesakes.length > 0 ? namesakes : paths;
}

/**
 * Of the files that were begun from an `earlier` starter, returns those that matter to a stage. These
 * are its own files, and any file with a stub in place of code that today's starter gives.
 */
export function listOutdatedFiles(
  lab: StagedLab,
  files: SourceFiles,
  earlier: SourceFiles,
  stage: string,
): string[] {
  const stageFiles = listStageFiles(lab, stage);
  return Object.keys(earlier).filter((path) => {
    if (stageFiles.includes(path)) return true;
    const current = listStubNames(lab.starter[path]);
    return listStubNames(files[path]).some((name) => !current.includes(name));
  });
}

function listStubNames(text = ""): string[] {
  return text.split("\n").flatMap((line) => stubName.exec(line)?.[1] ?? []);
}

/** The student's files that a stage works on. If lab.ts names none, it may be any of them. */
function filesToSearch({ groups, files }: StagedLab, index: number): StagedLab["files"] {
  const editableFiles = files.filter(({ readonly }) => !readonly);
  const indexOf = (stage = groups[0]?.id) => groups.findIndex(({ id }) => id === stage);
  const named = editableFiles.filter(
    ({ stage, lastStage = stage }) => indexOf(stage) <= index && index <= indexOf(lastStage),
  );
  return named.length > 0 ? named : editableFiles;
}

/** A Vitest lab's files name no stage, but the stage of `retry.test.ts` is most likely about `retry.ts`. */
function isNamedLike(path: string, stage: string): boolean {
  const name = path.replace(/^.*\/|\.\w+$/g, "");
  return toStageId(dropNumber(name)) === stage;
}

/** A starter without stubs marks its gaps with comments inside a function. */
function isBelowComment(line: string, index: number, lines: readonly string[]): boolean {
  const comment = /^\s+\/\//;
  return comment.test(lines[index - 1] ?? "") && !comment.test(line) && line.trim() !== "";
}
