/** The JavaScript project around the notes: its aliases and its packages. */
import path from "node:path";
import ts from "typescript";
import { candidatesOf } from "@/lib/content/bundle/module-files";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import type { Repository } from "../source/repository";
import { entriesAt, firstFile, kindOf, readSettings, textAt, textOfFile } from "../source/settings";

export const isRawImport = (name: string): boolean => /raw-loader.*!|\?raw$/.test(name);

/** A module's name without webpack's loaders and Vite's query. */
export const withoutLoaders = (name: string): string => name.replace(/^.*!|\?.*$/g, "");

/** The name of the package that has a module. */
export function packageOf(name: string): string | undefined {
  return /^(?:@[a-z\d][\w.-]*\/)?[a-z\d][\w.-]*(?=\/|$)/i.exec(name)?.[0];
}

interface Alias {
  /** It may have one `*`. */
  readonly pattern: string;
  readonly targets: readonly string[];
}

export class Project {
  readonly #repository: Repository;
  readonly #site: string;
  readonly #aliases = new Map<string, readonly Alias[]>();

  /** @param site the folder with the tool's settings */
  constructor(repository: Repository, site: string) {
    this.#repository = repository;
    this.#site = site;
  }

  #foldersAbove(file: string): string[] {
    const { top } = this.#repository;
    const above = foldersUpTo(top, path.dirname(file)).filter((folder) => isWithin(top, folder));
    return [
      ...new Set([...above.filter((folder) => isWithin(this.#site, folder)), this.#site, ...above]),
    ];
  }

  /** The folders that may be the root of a file's site, the nearest first. */
  sitesOf(file: string): string[] {
    const isRoot = (folder: string) =>
      [this.#site, this.#repository.top].includes(folder) || kindOf(folder, "package.json");
    return this.#foldersAbove(file).filter(isRoot);
  }

  /** The paths that a relative name or an alias may mean. */
  placesOf(name: string, from: string): string[] {
    if (/^\.\.?(?:\/|$)/.test(name)) return [path.join(path.dirname(from), name)];
    const declaredPlaces = this.#foldersAbove(from)
      .flatMap((folder) => this.#aliasesIn(folder))
      .flatMap((alias) => expandAlias(alias, name));
    // Aliases such as `@site/`, `@/` and `~/` may be defined in a bundler's settings, which are code
    // that the import does not run. So their usual targets are tried too.
    const pathAfterAlias = /^(?:@site\/|[@~]?\/|[@~$](?=\w))(.+)/.exec(name)?.[1];
    if (!pathAfterAlias || this.versionOf(name, from) !== undefined) return declaredPlaces;
    const folders = name.startsWith("@site/") ? [""] : ["src", "", "public"];
    const sites = this.sitesOf(from);
    return [
      ...declaredPlaces,
      ...sites.flatMap((site) => folders.map((each) => path.join(site, each, pathAfterAlias))),
    ];
  }

  /** The file that an import means, unless it means a package or nothing. */
  findFile(name: string, from: string): string | undefined {
    return this.placesOf(name, from).map(fileAt).find(Boolean);
  }

  /** The version of a module's package, as the project asks for it. */
  versionOf(name: string, from: string): string | undefined {
    const manifests = this.sitesOf(from).map((site) =>
      readSettings(firstFile(site, ["package.json"])),
    );
    const versions = manifests.flatMap((manifest) =>
      ["dependencies", "devDependencies"].map((list) =>
        textAt(manifest, list, packageOf(name) ?? ""),
      ),
    );
    return versions.find(Boolean);
  }

  /** A name that the project does not know may be an alias, and a stranger's package of that name. */
  mayHavePackage(name: string, from: string): boolean {
    const sites = this.sitesOf(from);
    if (this.versionOf(name, from) || !sites.some((site) => kindOf(site, "package.json")))
      return true;
    const locks = ["package-lock.json", "pnpm-lock.yaml", "yarn.lock", "bun.lock"];
    const escaped = name.replaceAll(".", "\\.");
    const mention = new RegExp(`node_modules/${escaped}"|^\\s*["'/]?${escaped}(?:@|": \\[)`, "m");
    return sites.some(
      (site) =>
        kindOf(site, "node_modules", name) || mention.test(textOfFile(firstFile(site, locks))),
    );
  }

  #aliasesIn(folder: string): readonly Alias[] {
    if (!this.#aliases.has(folder))
      this.#aliases.set(folder, [...this.#readPaths(folder), ...readSubpathImports(folder)]);
    return this.#aliases.get(folder)!;
  }

  #readPaths(folder: string): Alias[] {
    const file = firstFile(folder, ["tsconfig.json", "jsconfig.json"]);
    if (!file) return [];
    const isReadable = (name: string) =>
      isWithin(this.#repository.top, name) && kindOf(name) === "file";
    const options = ts.getParsedCommandLineOfConfigFile(file, undefined, {
      useCaseSensitiveFileNames: true,
      getCurrentDirectory: () => folder,
      readDirectory: () => [],
      fileExists: isReadable,
      readFile: (name) => (isReadable(name) ? textOfFile(name) : undefined),
      onUnRecoverableConfigFileDiagnostic() {},
    })?.options;
    const base = options?.baseUrl ?? textAt(options, "pathsBasePath") ?? folder;
    const paths = entriesAt(options, "paths").map(([pattern, targets]) => ({
      pattern,
      targets: [targets].flat().map((target) => path.resolve(base, String(target))),
    }));
    paths.sort((a, b) => b.pattern.length - a.pattern.length);
    return options?.baseUrl ? [...paths, { pattern: "*", targets: [path.join(base, "*")] }] : paths;
  }
}

/** The name by which a file in `folder` imports another. */
export function relativeName(folder: string, file: string): string {
  return pathFrom(folder, file).replace(/^(?!\.\.\/)/, "./");
}

const fileAt = (place: string): string | undefined => firstFile("", candidatesOf(place));

function readSubpathImports(folder: string): Alias[] {
  const imports = entriesAt(readSettings(firstFile(folder, ["package.json"])), "imports");
  return imports.map(([pattern, target]) => ({
    pattern,
    targets: [path.join(folder, textAt(target) ?? textAt(target, "default") ?? "")],
  }));
}

function expandAlias({ pattern, targets }: Alias, name: string): readonly string[] {
  const [prefix = "", suffix] = pattern.split("*");
  if (suffix === undefined) return name === pattern ? targets : [];
  if (!name.startsWith(prefix) || !name.endsWith(suffix)) return [];
  const middle = name.slice(prefix.length, name.length - suffix.length);
  return targets.map((target) => path.normalize(target.replace("*", () => middle)));
}
