import path from "node:path";
import { starterPath, type LabDefinition } from "../../contract/lab";
import { readText } from "../../files";
import type { TestBundles } from "./bundle-lab";
import { LabError } from "./lab-error";
import { refuseLab } from "./vitest/folder";

/** Whether students must not see this file. The path is relative to labs/. */
const isSecret = (file: string): boolean =>
  /^[^\\/.]+[\\/]((solution|alternative)[\\/]|hidden(-cases)?\.ts$)/.test(file);

/**
 * Checks that a lab does not reveal its own solution or hidden tests. Students see the given files
 * and the inputs of the visible tests. These may include the references of earlier labs.
 * @param inputs paths relative to labs/
 * @returns the problem, if there is one
 */
export function exposureProblem(
  lab: Pick<LabDefinition, "id" | "files" | "buildsOn">,
  inputs: readonly string[],
): string | undefined {
  const isEarlierSolution = (file: string): boolean =>
    lab.buildsOn.some((other) => file.startsWith(path.join(other, "solution", path.sep)));
  const isInThisLab = (file: string): boolean => file.startsWith(path.join(lab.id, path.sep));
  const given = lab.files
    .filter((file) => file.from !== undefined)
    .map((file) => path.join(lab.id, starterPath(file)));
  const foreign = given.find(
    (file) => isSecret(file) && !isInThisLab(file) && !isEarlierSolution(file),
  );
  if (foreign !== undefined)
    return `it gives students ${path.relative(lab.id, foreign)}, the reference solution of a lab that is not in its buildsOn.`;
  // If a given file is stored elsewhere, solution/ has a re-export of it for the reference to
  // import.
  const readonlyReexports = lab.files
    .filter((file) => file.readonly)
    .map((file) => path.join(lab.id, "solution", file.path));
  const secret = inputs.find(
    (file) =>
      isSecret(file) &&
      !isEarlierSolution(file) &&
      !given.includes(file) &&
      !readonlyReexports.includes(file),
  );
  return secret === undefined
    ? undefined
    : `the visible tests import ${path.relative(lab.id, secret)}, which must not reach a browser.`;
}

/** The path from a lab's folder to a file, with forward slashes. */
export const relativePath = (folder: string, file: string): string =>
  path.relative(folder, path.resolve(folder, file)).replaceAll(path.sep, "/");

/** Matches the paths from a lab's folder to the platform's code, and to other labs' solutions. */
const platformOrBorrowed = /^\.\.\/(\.\.\/(?!content\/)|(api|world|[^/]+\/solution)\/)/;

/** Whether the author lets students read a file, by its path from the lab's folder. */
export function isPublic(lab: Pick<LabDefinition, "public">, file: string): boolean {
  const isListed = (entry: string) => `${file}/`.startsWith(path.posix.join(entry, "/"));
  return /(^|\/)public\//.test(file) || (lab.public ?? []).some(isListed);
}

export const describeSharedFile = (file: string, reader: string): string =>
  `${file}: a hidden test imports this file, but students would get it, because ${reader} needs it. Move the hidden cases to a file that only hidden tests import. If this file has none, move it to a folder named public/, or add \`public: ["${file}"]\` to lab.ts.`;

/** A lab's files, by their paths from labs/. */
export interface FileUse {
  /** The hidden tests, and the files that they import and that are not public. */
  readonly secret: readonly string[];
  /** The files that students get. */
  readonly served: readonly string[];
}

export const fileUseFile = "file-use.json";

/**
 * Secrecy is decided by file: students get no file that a hidden test imports, unless it is public.
 * @param inputs the inputs of the bundles that browsers get, relative to the root
 * @throws LabError if the lab breaks this rule
 */
export function checkFileUse(
  { root, folder }: { readonly root: string; readonly folder: string },
  lab: LabDefinition,
  { full, entries }: TestBundles,
  inputs: readonly string[],
): FileUse {
  const nameOf = (input: string) => relativePath(folder, path.resolve(root, input));
  const imports = new Map(
    Object.entries(full?.imports ?? {}).map(([input, file]) => [nameOf(input), file.imports]),
  );
  const given = lab.files.map((file) => relativePath(folder, starterPath(file)));
  const open = new Set([
    ...entries.flatMap(({ name, hidden }) => (hidden ? [] : name)),
    ...given,
    ...lab.files.map((file) => `solution/${file.path}`),
    // `npm run generate` writes this file, which has only types.
    "behaviours/student.ts",
  ]);
  const isOpen = (name: string) =>
    open.has(name) || platformOrBorrowed.test(name) || isPublic(lab, name);

  const hiddenTests = entries.flatMap(({ name, hidden }) => (hidden ? name : []));
  const secret = new Set(hiddenTests);
  // Iterating over a set also visits what is added meanwhile.
  for (const name of secret) {
    const imported = (imports.get(name) ?? []).map((each) => nameOf(each.path));
    for (const each of imported) if (!isOpen(each)) secret.add(each);
  }

  const served = [...new Set([...given, ...inputs.map(nameOf)])];
  const describe = (name: string) =>
    hiddenTests.includes(name)
      ? `${name}: a visible test imports this hidden file.`
      : describeSharedFile(name, "a visible test or the preview");
  const shared = served.filter((name) => secret.has(name));
  if (shared.length > 0) refuseLab(folder, shared.map(describe));

  const fromLabs = (name: string) => path.posix.join(lab.id, name);
  return { secret: [...secret].map(fromLabs), served: served.map(fromLabs) };
}

/** @throws LabError if one of the `checked` labs gives students a secret file of any built lab */
export function checkFileUseAcrossLabs(
  buildDir: string,
  checked: readonly string[],
  all: readonly string[],
): void {
  const read = (id: string): FileUse => {
    const text = readText(path.join(buildDir, "labs", id, fileUseFile));
    return text === undefined ? { secret: [], served: [] } : (JSON.parse(text) as FileUse);
  };
  const owners = new Map(all.flatMap((id) => read(id).secret.map((name) => [name, id])));
  const problems = checked.flatMap((id) =>
    read(id).served.flatMap((name) => {
      const owner = owners.get(name);
      if (owner === undefined) return [];
      const file = path.posix.relative(owner, name);
      return `labs/${owner}/${describeSharedFile(file, `the lab ${id}`)}`;
    }),
  );
  if (problems.length > 0) throw new LabError(problems.join("\n"));
}
