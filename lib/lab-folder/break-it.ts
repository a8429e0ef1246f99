/** Reads a lab's break-it/ folder. See "Break it" in docs/authoring-labs.md. */
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import { type BreakIt, type Bug, stepsFile, testFile } from "@/lib/contract/break-it";
import type { SourceFiles } from "@/lib/contract/report";
import { applyChanges, ChangeError, type SourceChange } from "@/lib/contract/source-changes";
import { toText } from "@/lib/contract/text";
import { withoutComments } from "@/lib/grader/publish/comments";
import { readText } from "@/lib/files";
import { LabError } from "@/lib/grader/publish/lab-error";
import { parseLabYaml } from "@/lib/grader/publish/lab-yaml";
import { changesSchema } from "./changes";
import type { LabSources } from "./sources";
import { writtenText } from "./trade-offs";

export const breakItFolder = "break-it";

const text = writtenText.transform(toText);
const code = z.string().min(1);

const exerciseSchema = z.strictObject({
  component: text,
  files: z.array(z.string()).min(1),
  setup: text,
  steps: z.array(text).min(1),
  maxSteps: z.int().min(1).max(30).default(15),
  example: code,
});

const bugSchema = z.strictObject({
  changes: changesSchema,
  test: code,
  debrief: text,
  source: z.url({ protocol: /^https?$/ }).optional(),
  resemblesExperiment: z.boolean().default(false),
});

export interface WrittenBug extends Bug {
  /** The whole text of a test that exposes it. It is never published. */
  readonly test: string;
}

export interface BreakItSources extends z.infer<typeof exerciseSchema> {
  /** The student's files, with the example as the test and a component that has no bug. */
  readonly starter: SourceFiles;
  readonly stagesByFile: BreakIt["stagesByFile"];
  readonly bugs: readonly WrittenBug[];
  /** The problems of bugs that no longer apply to the reference. The build leaves those bugs out. */
  readonly spoiled: readonly string[];
}

/** The type of a test's argument, which is added to the author's `Steps`. */
const testType = `
export type Test = {
  [Name in keyof Steps]: (...args: Parameters<Steps[Name]>) => Recorded<ReturnType<Steps[Name]>>;
};

type Recorded<Result> = [Result] extends [void] ? void : { expect(result: Result): void };
`;

/**
 * @returns undefined if the lab has no such exercise
 * @throws LabError if a file is missing or malformed
 */
export function readBreakIt(lab: LabSources): BreakItSources | undefined {
  const folder = path.join(lab.folder, breakItFolder);
  if (!existsSync(folder)) return undefined;
  const file = path.join(folder, "exercise.yaml");
  const exercise = readYaml(file, exerciseSchema);
  const editable = lab.definition.files.flatMap((each) => (each.readonly ? [] : [each.path]));
  const unknown = exercise.files.find((name) => !editable.includes(name));
  if (unknown !== undefined) {
    throw new LabError(
      `${file}: \`files\` has ${unknown}, which is not a file that students edit.`,
    );
  }

  // A comment would give the bug away, by contradicting the code or by being absent.
  const component = Object.fromEntries(
    withImports(lab.solution, exercise.files).map((name) => {
      const source = lab.solution[name] ?? "";
      return [name, editable.includes(name) ? withoutComments(source) : source];
    }),
  );
  if (testFile in component || stepsFile in component)
    throw new LabError(`${file}: the component cannot have a ${testFile} or a ${stepsFile}.`);

  const spoiled: string[] = [];
  const bugs = listBugNumbers(path.join(folder, "bugs")).flatMap((number) => {
    const { changes, test, debrief, source, resemblesExperiment } = readYaml(
      path.join(folder, "bugs", `${number}.yaml`),
      bugSchema,
    );
    const files = faultyFiles(component, exercise.files, changes);
    if (typeof files === "string") {
      spoiled.push(`${breakItFolder}/bugs/${number}.yaml: ${files}`);
      return [];
    }
    const neededStages = listStages(lab, listNeededFiles(component, exercise.files, files));
    const bug = { number, files, debrief, neededStages, ...(source && { source }) };
    return [{ ...bug, ...(resemblesExperiment && { resemblesExperiment }), test: testWith(test) }];
  });
  const stagesByFile = Object.fromEntries(
    Object.keys(component).map((name) => [name, listStages(lab, withImports(component, [name]))]),
  );
  const starter = {
    [testFile]: testWith(exercise.example),
    [stepsFile]: readRequiredText(path.join(folder, stepsFile)) + testType,
    ...component,
  };
  return { ...exercise, starter, stagesByFile, bugs, spoiled };
}

/** The text of a test file with these statements. */
export function testWith(statements: string): string {
  const body = statements.trimEnd().replace(/^(?=.)/gm, "  ");
  return `import type { Test } from "./steps";\n\nexport function test(t: Test): void {\n${body}\n}\n`;
}

/** The full text of the files that a bug changes, or else the reason why it does not apply. */
function faultyFiles(
  component: SourceFiles,
  suspectFiles: readonly string[],
  changes: readonly SourceChange[],
): SourceFiles | string {
  const suspects = Object.fromEntries(suspectFiles.map((name) => [name, component[name] ?? ""]));

  try {
    return applyChanges(suspects, changes);
  } catch (error) {
    if (!(error instanceof ChangeError)) throw error;
    return `${error.message}. A bug changes the \`files\` of exercise.yaml, without their comments.`;
  }
}

/**
 * The files that a student needs to expose a bug. The reference stands in for a file that they don't
 * get, and imports only the reference. So they also need each suspect file that imports a changed one.
 */
function listNeededFiles(
  component: SourceFiles,
  suspectFiles: readonly string[],
  changed: SourceFiles,
): string[] {
  const faulty = { ...component, ...changed };
  const affected = suspectFiles.filter((name) =>
    withImports(faulty, [name]).some((each) => each in changed),
  );
  return withImports(component, withImports(faulty, affected));
}

/** The stages that finish these files. Any stage may work on a file that names none. */
function listStages({ definition }: LabSources, names: readonly string[]): string[] {
  const files = definition.files.filter((file) => !file.readonly && names.includes(file.path));
  return Object.keys(definition.stages).filter((id) =>
    files.some((file) => (file.lastStage ?? file.stage ?? id) === id),
  );
}

/** These files, and those that they import directly or indirectly. */
function withImports(files: SourceFiles, names: readonly string[]): string[] {
  const found = new Set(names);
  for (const name of found) {
    for (const [, id] of (files[name] ?? "").matchAll(/["']\.\/([\w./-]+?)(?:\.[jt]s)?["']/g))
      if (Object.hasOwn(files, `${id}.ts`)) found.add(`${id}.ts`);
  }
  return [...found];
}

function listBugNumbers(folder: string): number[] {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const numbers = names
    .filter((name) => !name.startsWith("."))
    .map((name) => {
      if (/^[1-9]\d{0,3}\.yaml$/.test(name)) return Number.parseInt(name, 10);
      throw new LabError(
        `${path.join(folder, name)}: name a bug's file by a number, as in 1.yaml. Students see that name.`,
      );
    });
  return numbers.sort((a, b) => a - b);
}

function readRequiredText(file: string): string {
  const source = readText(file);
  if (source === undefined) throw new LabError(`${file} is missing.`);
  return source;
}

function readYaml<Schema extends z.ZodType>(file: string, schema: Schema): z.infer<Schema> {
  return parseLabYaml(schema, file, readRequiredText(file));
}
