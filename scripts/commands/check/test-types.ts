/** Type-checks the built-in labs' tests twice: against the reference, and with the starter in its place. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { testFileEnding } from "@/lib/contract/lab-layout";
import { writeFileAtomic } from "@/lib/files";
import { listScripts } from "@/lib/grader/publish/vitest/folder";
import type { LabSources } from "@/lib/lab-folder/sources";
import { compilerOutput, replaceAliases } from "./types";

type Side = "solution" | "starter";

/** The errors as "file:line:column message". Those of the starter are the ones that it adds. */
export type TestTypeErrors = Readonly<Record<Side, readonly string[]>>;

/** A lab's folder or a copy of it, and the files in it at which the compiler starts. */
interface Project {
  readonly folder: string;
  readonly entries: readonly string[];
}

/** The student's files are checked with the editor's options, and views need React's types. */
const checkedElsewhere = /^(starter|solution|alternative|view)\//;

/** Tests need not follow our style. */
const compilerOptions = {
  types: [],
  lib: ["esnext", "dom"],
  incremental: false,
  erasableSyntaxOnly: false,
  verbatimModuleSyntax: false,
};

/** Returns the errors by the lab's id. */
export async function checkTestTypes(
  root: string,
  labs: readonly LabSources[],
): Promise<Map<string, TestTypeErrors>> {
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "reconcile-test-types-")));
  try {
    const pairs = labs.map((lab) => ({
      id: lab.definition.id,
      solution: prepareProject(scratch, lab, "solution"),
      starter: prepareProject(scratch, lab, "starter"),
    }));
    const projects = pairs.flatMap(({ solution, starter }) => [solution, starter]);
    writeConfiguration(root, scratch, projects);
    const output = await compilerOutput(scratch);
    return new Map(
      pairs.map((pair) => {
        const solution = findErrors(output, scratch, pair.solution, "solution");
        const starter = findErrors(output, scratch, pair.starter, "starter");
        for (const place of solution.keys()) starter.delete(place);
        return [pair.id, { solution: [...solution.values()], starter: [...starter.values()] }];
      }),
    );
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function prepareProject(scratch: string, lab: LabSources, side: Side): Project {
  const { id, files } = lab.definition;
  const copy = path.join(scratch, `${id}.${side}`, id);
  const write = (name: string, text: string) => writeFileAtomic(path.join(copy, name), text);
  const scripts = listScripts(lab.folder).filter((name) => !testFileEnding.test(name));
  if (side === "solution")
    return { folder: lab.folder, entries: scripts.filter((name) => !checkedElsewhere.test(name)) };

  for (const name of scripts) write(name, readFileSync(path.join(lab.folder, name), "utf8"));
  const sources = replaceAliases(lab[side], files);
  for (const file of files)
    if (!file.readonly) write(`solution/${file.path}`, sources[file.path] ?? "");
  return { folder: copy, entries: ["tests.ts"] };
}

function writeConfiguration(root: string, scratch: string, projects: readonly Project[]): void {
  // Through these, a copy's imports of ../world and of other labs lead to the real ones.
  const rootDirs = new Set([
    path.join(root, "labs"),
    ...projects.map(({ folder }) => path.dirname(folder)),
  ]);
  const files = projects.flatMap(({ folder, entries }) =>
    entries.map((name) => path.join(folder, name)),
  );
  const configuration = {
    extends: path.join(root, "tsconfig.json"),
    compilerOptions: {
      ...compilerOptions,
      noUncheckedIndexedAccess: true,
      rootDirs: [...rootDirs],
    },
    files,
    include: [],
  };
  writeFileAtomic(path.join(scratch, "tsconfig.json"), JSON.stringify(configuration));
}

/** The last line of a long message has the reason. */
function shortenMessage(message: string): string {
  const [first, ...rest] = message.split(/\r?\n +/);
  return [first, ...rest.slice(-1)].join(" ");
}

/** Picks a project's errors from the compiler's output, by their places. */
function findErrors(
  output: string,
  scratch: string,
  { folder }: Project,
  side: Side,
): Map<string, string> {
  const broken = /^(tsconfig\.json\S* )?error .*/m.exec(output);
  if (broken) throw new Error(`The type checker failed: ${broken[0]}`);
  const errors = new Map<string, string>();
  for (const [, file = "", line, column, message] of output.matchAll(
    /^(\S.*?)\((\d+),(\d+)\): error TS\d+: (.*(?:\r?\n +.*)*)/gm,
  )) {
    const name = path.relative(folder, path.resolve(scratch, file)).replaceAll(path.sep, "/");
    if (name.startsWith("../") || path.isAbsolute(name) || checkedElsewhere.test(name)) continue;
    // A course need not have these installed.
    if (message?.includes("@types/node")) continue;
    const place = `${name}:${line}:${column}`;
    // The compiler saw a temporary copy, in which solution/ may hold the starter.
    const relative = shortenMessage(message ?? "").replaceAll(
      folder.replaceAll(path.sep, "/"),
      ".",
    );
    errors.set(place, `${place} ${relative.replaceAll("./solution/", `./${side}/`)}`);
  }
  return errors;
}
