/** Finds a lab's solved files: those in solution/, and the given ones that only starter/ has. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { isStudentFile, testFileEnding } from "../../contract/lab-layout.ts";
import { listModuleIds, toFileName, toModuleId } from "../../contract/module-ids.ts";
import {
  addAliases,
  expandAlias,
  findAliased,
  readPathAliases,
  type PathAlias,
} from "../../contract/path-aliases.ts";

/** A file is looked up in these folders, in this order. */
const solvedFolders = ["solution", "starter"];

export const toPosix = (file: string): string => file.replaceAll(path.sep, "/");

/** Returns the folder of the lab that a file belongs to. */
export function findLab(file: string): string | undefined {
  const folder = path.dirname(file);
  if (folder === file) return undefined;
  const isLab = path.basename(folder) === "labs" && existsSync(path.join(file, "solution"));
  return isLab ? file : findLab(folder);
}

export function listSolvedModules(lab: string): string[] {
  const folders = solvedFolders.map((part) => path.join(lab, part)).filter(existsSync);
  const names = folders
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }))
    .map(toPosix);
  return [...new Set(names.filter((name) => isStudentFile(name, names)).map(toModuleId))];
}

export function findSolvedFile(lab: string, name: string): string | undefined {
  return solvedFolders.map((part) => path.join(lab, part, name)).find(existsSync);
}

function readAliases(lab: string): PathAlias[] {
  return readPathAliases((name) => {
    const file = path.join(lab, name);
    return existsSync(file) ? readFileSync(file, "utf8") : undefined;
  });
}

/** Returns a function that finds the id of the student's module that an alias means. */
export function createAliasResolver(lab: string): (specifier: string) => string | undefined {
  const plain = listSolvedModules(lab).map((id) => ({ path: toFileName(id) }));
  const files = addAliases(plain, readAliases(lab));
  return (specifier) => {
    const file = findAliased(files, specifier);
    return file && toModuleId(file.path);
  };
}

export function findAliasedHelper(lab: string, specifier: string): string | undefined {
  const names = expandAlias(readAliases(lab), specifier).flatMap(listModuleIds).map(toFileName);
  return names.map((name) => path.join(lab, name)).find(existsSync);
}

/** Lists the test files in the labs' starter/ folders that solution/ has too, relative to `labs`. */
export function listStarterCopies(labs: string): string[] {
  return (existsSync(labs) ? readdirSync(labs) : []).flatMap((id) => {
    const solution = path.join(labs, id, "solution");
    if (!existsSync(solution)) return [];
    const names = readdirSync(solution, { recursive: true, encoding: "utf8" }).map(toPosix);
    return names.filter((name) => testFileEnding.test(name)).map((name) => `${id}/starter/${name}`);
  });
}
