/** The `paths` of a Vitest lab's tsconfig.json. Vite loads this file too, so its imports have endings. */
import { listModuleIds, toModuleId } from "./module-ids.ts";

/** One target of a pattern. Either both have a `*`, or neither has. */
export interface PathAlias {
  readonly pattern: string;
  /** The path is relative to the lab's folder. */
  readonly target: string;
}

interface AliasedFile {
  readonly path: string;
  readonly aliases?: readonly string[];
}

interface Configuration {
  readonly extends?: unknown;
  readonly compilerOptions?: {
    readonly baseUrl?: string;
    readonly paths?: Record<string, string[]>;
  };
}

type ReadFile = (name: string) => string | undefined;

/**
 * Lists the aliases in the order in which TypeScript tries them.
 * @param read gets a path in the lab's folder
 */
export function readPathAliases(read: ReadFile): PathAlias[] {
  const chains = ["", "solution/", "starter/"].map((folder) =>
    readChain(read, `${folder}tsconfig.json`),
  );
  const chain = chains.find((each) => each.some(({ options }) => options.paths)) ?? [];
  const owner = chain.find(({ options }) => options.paths);
  const base = chain.find(({ options }) => options.baseUrl) ?? owner;
  const aliases = Object.entries(owner?.options.paths ?? {}).flatMap(([pattern, targets]) =>
    [targets].flat().map((target) => ({
      pattern,
      target: joinPaths(base?.folder ?? "", base?.options.baseUrl ?? "", target),
    })),
  );
  const rank = ({ pattern }: PathAlias): number =>
    pattern.includes("*") ? pattern.indexOf("*") : Infinity;
  return aliases.sort((a, b) => rank(b) - rank(a) || 0);
}

/** Reads a configuration, and then those in the lab's folder that it extends. */
function readChain(
  read: ReadFile,
  name: string,
  seen: readonly string[] = [],
): { folder: string; options: NonNullable<Configuration["compilerOptions"]> }[] {
  if (name.startsWith("../") || seen.includes(name)) return [];
  const configuration = parseConfiguration(read(name) ?? "{}");
  const folder = joinPaths(name, "..");
  const parents = [configuration.extends]
    .flat()
    .filter((parent) => typeof parent === "string")
    .reverse();
  const inherited = parents.flatMap((parent) =>
    readChain(read, joinPaths(folder, parent.replace(/(\.json)?$/, ".json")), [...seen, name]),
  );
  return [{ folder, options: configuration.compilerOptions ?? {} }, ...inherited];
}

/** The file may have comments and trailing commas. If it is broken, its aliases are refused as imports. */
function parseConfiguration(text: string): Configuration {
  // The first group keeps strings, in which `//` starts no comment. A byte-order mark is dropped
  // too.
  const withoutComments = text.replace(/("(?:[^"\\]|\\.)*")|\/\/.*|\/\*[^]*?\*\/|^\uFEFF/g, "$1");
  try {
    return JSON.parse(withoutComments.replace(/,(?=\s*[}\]])/g, "")) as Configuration;
  } catch {
    return {};
  }
}

function joinPaths(...paths: string[]): string {
  const parts: string[] = [];
  for (const part of paths.join("/").split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return parts.join("/");
}

/** Lists the paths in the lab's folder that an import may mean. */
export function expandAlias(aliases: readonly PathAlias[], specifier: string): string[] {
  return aliases.flatMap(({ pattern, target }) => {
    const star = matchPattern(pattern, specifier);
    return star === undefined ? [] : target.replace("*", () => star);
  });
}

function matchPattern(pattern: string, text: string): string | undefined {
  const [start = "", end] = pattern.split("*");
  if (end === undefined) return pattern === text ? "" : undefined;
  const matches = text.startsWith(start) && text.slice(start.length).endsWith(end);
  return matches ? text.slice(start.length, text.length - end.length) : undefined;
}

/** Gives the student's files the specifiers that lead to them. */
export function addAliases<File extends AliasedFile>(
  files: readonly File[],
  aliases: readonly PathAlias[],
): File[] {
  const found = aliases.map((alias) => matchFiles(alias, files));
  return files.map((file) => {
    const fileSpecifiers = [...new Set(found.flatMap((specifiers) => specifiers.get(file) ?? []))];
    return fileSpecifiers.length > 0 ? { ...file, aliases: fileSpecifiers } : file;
  });
}

/** A project's `src/queue.ts` is often the lab's `queue.ts`, so a target loses folders until it fits. */
function matchFiles(
  { pattern, target }: PathAlias,
  files: readonly AliasedFile[],
): Map<AliasedFile, string> {
  const specifiers = new Map<AliasedFile, string>();
  const parts = target.startsWith("../") ? [] : target.split("/");
  for (; parts.length > 0 && specifiers.size === 0; parts.shift()) {
    const ids = listModuleIds(parts.join("/"));
    for (const file of files) {
      const stars = ids.map((id) => matchPattern(id, toModuleId(file.path)));
      const star = stars.find((each) => each !== undefined);
      if (star !== undefined) {
        specifiers.set(
          file,
          pattern.replace("*", () => star),
        );
      }
    }
  }
  return specifiers;
}

/** Returns the student's file that an import means by one of its aliases. */
export function findAliased<File extends AliasedFile>(
  files: readonly File[],
  specifier: string,
): File | undefined {
  const matches = listModuleIds(specifier).map((id) =>
    files.find(({ aliases }) => aliases?.includes(id)),
  );
  return matches.find(Boolean);
}

/** Returns `paths` for a tsconfig.json that lies beside the student's files. */
export function toCompilerPaths(files: readonly AliasedFile[]): Record<string, string[]> {
  const entries = files.flatMap(({ path, aliases = [] }) =>
    aliases.flatMap((alias) => {
      const bare = alias.replace(/\.m?[jt]s$/, "");
      const spellings = [alias, bare, `${bare}.js`, `${bare}.ts`, bare.replace(/\/index$/, "")];
      return spellings
        .filter((each) => findAliased(files, each)?.path === path)
        .map((each) => [each, [`./${path}`]]);
    }),
  );
  return Object.fromEntries(entries) as Record<string, string[]>;
}
