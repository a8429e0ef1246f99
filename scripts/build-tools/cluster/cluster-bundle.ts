import { readFileSync } from "node:fs";
import path from "node:path";
import { transform, type Plugin } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import { transform as toCommonJs } from "sucrase";
import { patternModules } from "@/cluster/live/linked-sources";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import {
  entryId,
  raftIds,
  sharedModules,
  linearRegExpId,
  shellId,
  standaloneId,
  type Module,
  type ModuleTable,
} from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import { mistakes } from "@/cluster/live/mistakes";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { referenceOf } from "@/cluster/tools/why/source-files";
import type { SourceFiles } from "@/lib/contract/report";
import type { LabSources } from "@/lib/lab-folder/sources";
import { callLines } from "./call-lines";
import { compileLibrary, libraries } from "./libraries";
import { hasMutant } from "@/lib/content/course/mutants";
import { diskFiles } from "@/lib/content/files/files";
import { missionBugs } from "./mission-bugs";
import { readSchemas } from "./schemas";

const idOf = (file: string) => file.replace(/\.ts$/, "");

/**
 * For a bundle that runs the cluster bundle's programs. It leaves out the copy that `Cluster` imports as its default, which would
 * never run, but would load its libraries at boot.
 */
export const withoutOwnPrograms: Plugin = {
  name: "without-own-programs",
  setup: (bundler) =>
    bundler.onLoad({ filter: /[\\/]kubernetes[\\/]processes[\\/]programs\.ts$/ }, () => ({
      contents: "export {};",
    })),
};

/** `why` names the line that made a write, so these modules keep their line numbers. */
const mayWrite =
  /\b(create|update|updateStatus|patch\w*|delete\w*|bind|evict|finalize|removeFinalizer|changeNodeStatus)\(/;

/**
 * The same form as the grader's compiler gives a student's file, without its checks.
 * @param isSolution a solution may be withheld, so it also loses its local names
 */
async function compileTrusted(
  source: string,
  isSolution: boolean,
): Promise<Pick<Module, "code" | "lines">> {
  const sourcemap = mayWrite.test(source);
  const erased = await transform(source, {
    loader: "ts",
    target: "es2022",
    sourcemap,
    minifyIdentifiers: isSolution,
  });
  const { code } = toCommonJs(erased.code, { transforms: ["imports"], disableESTransforms: true });
  const minified = await transform(code, { minifyWhitespace: true, charset: "utf8", sourcemap });
  const head = "(function(exports,require){";
  return {
    code: `${head}${minified.code}})`,
    lines: sourcemap ? callLines(minified, erased.map, head.length) : undefined,
  };
}

const sourceOf = (root: string, id: string) =>
  (patternModules.includes(id)
    ? `import { LinearRegExp as RegExp } from "${linearRegExpId}";\n`
    : "") + readFileSync(path.join(root, `${id}.ts`), "utf8");

/** Has every file of the labs, not only those that the references import: a student may import any of them. */
async function moduleTable(root: string, labs: readonly LabSources[]): Promise<ModuleTable> {
  const entries = [
    entryId,
    standaloneId,
    shellId,
    linearRegExpId,
    ...Object.values(raftIds),
    ...labs.flatMap(({ definition: { id, files } }) =>
      files.map((file) => moduleId(id, idOf(file.path))),
    ),
  ];
  const { metafile } = await bundle({
    stdin: { contents: entries.map((id) => `import "./${id}";`).join("\n"), resolveDir: root },
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    external: libraries,
    logLevel: "error",
  });
  const imports = new Map<string, Module["imports"]>();
  const visit = (id: string): void => {
    if (imports.has(id) || id in sharedModules) return;
    const found = metafile.inputs[`${id}.ts`]?.imports
      .filter(({ external }) => !external)
      .map(({ original = "", path: file }) => [original, idOf(file)] as const);
    if (!found) {
      throw new Error(
        `The cluster can only link the project's own TypeScript files and the packages in libraries.ts, not ${id}.`,
      );
    }
    imports.set(id, Object.fromEntries(found));
    for (const [, next] of found) visit(next);
  };
  entries.forEach(visit);
  const modules = [...imports].map(
    async ([id, imports]) =>
      [
        id,
        { imports, ...(await compileTrusted(sourceOf(root, id), referenceOf(id) !== undefined)) },
      ] as const,
  );
  const packages = libraries.map(
    async (name) => [name, { imports: {}, code: await compileLibrary(root, name) }] as const,
  );
  return Object.fromEntries(await Promise.all([...modules, ...packages]));
}

/** The files that a wrong solution changes. */
function compileMutant(lab: LabSources, name: string | undefined, namedIn: string) {
  const mutant = lab.mutants.find((one) => one.name === name);
  if (!mutant) {
    throw new Error(
      `${namedIn}: labs/${lab.definition.id} has no mutant "${name}" that fits its reference.`,
    );
  }
  return compileChangedFiles(lab, mutant.files);
}

/** Compiles the trusted files that differ from a lab's reference, to replace it in the cluster. */
export function compileChangedFiles({ definition, solution }: LabSources, files: SourceFiles) {
  const siblings = definition.files.map(
    (file) => [`./${idOf(file.path)}`, idOf(file.path)] as const,
  );
  const imports = { ...Object.fromEntries(siblings), "@reconcile/api": "" };
  const changed = Object.entries(files).filter(([file, text]) => text !== solution[file]);
  return Promise.all(
    changed.map(async ([file, text]) => ({
      id: idOf(file),
      imports,
      ...(await compileTrusted(text, true)),
    })),
  );
}

const isSwappable = ({ definition }: LabSources): boolean =>
  swappableParts.some(({ lab }) => lab === definition.id);

/**
 * A mutant that doesn't exist is left out, because the content check reports it with its line.
 * @param named each `lab/mutant`, with a file that names it
 */
export async function compileBugs(
  root: string,
  named: readonly (readonly [bug: string, file: string])[],
  labs: readonly LabSources[],
): Promise<ClusterBundle["bugs"]> {
  const bugs = named.map(async ([bug, file]) => {
    if (!(await hasMutant(diskFiles(root), bug))) return [];

    const [id, mutant] = bug.split("/");
    const lab = labs.filter(isSwappable).find(({ definition }) => definition.id === id);
    if (!lab) throw new Error(`${file}: the lab "${id}" is not one of the cluster's parts.`);
    return [[bug, await compileMutant(lab, mutant, file)] as const];
  });
  return Object.fromEntries((await Promise.all(bugs)).flat());
}

export async function buildClusterBundle(
  root: string,
  labs: readonly LabSources[],
): Promise<Omit<ClusterBundle, "version">> {
  const wrong = labs
    .filter(isSwappable)
    .map(
      async (lab) =>
        [
          lab.definition.id,
          await compileMutant(lab, mistakes[lab.definition.id]?.mutant, "cluster/live/mistakes"),
        ] as const,
    );
  return {
    bugs: await compileBugs(root, [...missionBugs(root)], labs),
    mistakes: Object.fromEntries(await Promise.all(wrong)),
    table: await moduleTable(root, labs),
    schemas: readSchemas(root),
  };
}
