/** Builds the labs' exercises "Break it". They contain the solutions, so they stay in build/, and only a route hands them out. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { type BreakIt, breakItFiles, breakItStage, testFile } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { engineName } from "@/lib/grader/engine/name";
import { bundleLab } from "@/lib/grader/publish/bundle-lab";
import { describeBundle } from "@/lib/grader/publish/describe-bundle";
import { digest, writeFileAtomic } from "@/lib/files";
import { compilerDigest } from "@/lib/grader/publish/tool-digests";
import { fuelLimit } from "@/lib/grader/publish/fuel-limit";
import { Inputs, publisherDigest } from "@/lib/grader/publish/inputs";
import * as messages from "@/lib/i18n/messages/break-it";
import { breakItFolder, type BreakItSources, readBreakIt } from "@/lib/lab-folder/break-it";
import { labSources, type LabSources } from "@/lib/lab-folder/sources";

const entry = "<break-it>";

/**
 * Writes the exercise of a lab that is built already, or removes it if the lab has none.
 * @throws LabError if its files are malformed
 */
export async function writeBreakIt(root: string, id: string): Promise<void> {
  const folder = path.join(root, "labs", id);
  const built = (name: string): string => path.join(root, "build", "labs", id, name);
  const record = built("break-it-inputs.json");
  const remove = (): void => {
    for (const file of [record, ...Object.values(breakItFiles).map(built)])
      rmSync(file, { force: true });
  };
  if (!existsSync(path.join(folder, breakItFolder))) return remove();
  const manifest = JSON.parse(readFileSync(built("manifest.json"), "utf8")) as LabManifest;
  const lab = labSources(folder, manifest);
  const sources = readBreakIt(lab);
  if (!sources || sources.bugs.length === 0) return remove();

  const content = contentOf(sources, manifest);
  const tools = [publisherDigest(root), compilerDigest(root), engineName];
  const written = JSON.stringify([content, lab.alternative !== undefined]);
  const inputs = new Inputs(root, record, [...tools, written]);
  if (inputs.unchanged() && existsSync(built(breakItFiles.manifest))) return;
  inputs.forget();

  const plugins = [suitePlugin(root, lab, sources)];
  const bundle = await bundleLab({ root, folder, tests: entry, plugins });
  const { groups, tests, api } = describeBundle(bundle.code);
  const graded = JSON.stringify([content.starter, content.bugs.map(({ files }) => files)]);
  const version = digest(bundle.versioned, compilerDigest(root), engineName, graded);
  const exercise: BreakIt = { ...content, version, groups, tests, api };
  writeFileAtomic(built(breakItFiles.bundle), bundle.code);
  writeFileAtomic(built(breakItFiles.manifest), JSON.stringify(exercise));
  inputs.remember(bundle.inputs.filter((file) => !file.includes(entry)));
}

function contentOf(
  { component, files, setup, steps, maxSteps, starter, stagesByFile, bugs }: BreakItSources,
  lab: LabManifest,
): Omit<BreakIt, "version" | "groups" | "tests" | "api"> {
  const given = lab.files.filter((file) => file.readonly && file.path in starter);
  const borrowed = Object.entries(lab.borrowed ?? {}).filter(([name]) => name in starter);
  const minified = borrowed.map(([name]) => [name, lab.starter[name] ?? ""]);
  return {
    lab: lab.id,
    title: { en: messages.en.title(component.en), zh: messages.zh.title(component.zh) },
    setup,
    steps,
    maxSteps,
    suspectFiles: files,
    stagesByFile,
    files: Object.keys(starter).map((name) =>
      name === testFile ? { path: name, stage: breakItStage } : { path: name, readonly: true },
    ),
    starter: { ...starter, ...Object.fromEntries(minified) },
    borrowed: Object.fromEntries(borrowed),
    translated: {
      zh: Object.fromEntries(given.map((file) => [file.path, lab.translated.zh[file.path] ?? ""])),
    },
    // A few steps cost next to nothing, so the lowest limit is enough.
    fuel: fuelLimit(0),
    bugs: bugs.map(({ test: _secret, ...bug }) => bug),
  };
}

/** Provides the suite's module, which joins the lab's driver and its solutions. */
function suitePlugin(root: string, lab: LabSources, { files, maxSteps }: BreakItSources): Plugin {
  const folders = { reference: "solution", ...(lab.alternative && { alternative: "alternative" }) };
  const quoted = (...parts: string[]): string => JSON.stringify(path.join(...parts));
  const versions = Object.entries(folders).flatMap(([name, folder]) => [
    ...files.map((file, i) => `import * as ${name}${i} from ${quoted(lab.folder, folder, file)};`),
    `const ${name} = { ${files.map((file, i) => `${JSON.stringify(file.replace(/\.ts$/, ""))}: ${name}${i}`).join()} };`,
  ]);
  const contents = [
    `import { createSuite } from ${quoted(root, "labs/world/break-it/suite.ts")};`,
    `import createDriver from ${quoted(lab.folder, breakItFolder, "driver.ts")};`,
    ...versions,
    `export default createSuite({ createDriver, maxSteps: ${maxSteps}, ${Object.keys(folders).join()} });`,
  ].join("\n");
  return {
    name: "break-it",
    setup(build) {
      build.onResolve({ filter: /^<break-it>$/ }, () => ({ path: entry, namespace: "suite" }));
      build.onLoad({ filter: /./, namespace: "suite" }, () => ({ contents, resolveDir: root }));
      // The second solution has no copies of the given files. The reference's folder re-exports them.
      build.onResolve({ filter: /^\.\// }, ({ path: specifier, resolveDir }) => {
        const file = `${specifier.slice(2).replace(/\.[jt]s$/, "")}.ts`;
        const isGiven = lab.definition.files.some((each) => each.readonly && each.path === file);
        return isGiven && path.basename(resolveDir) === "alternative"
          ? { path: path.join(resolveDir, "..", "solution", file) }
          : undefined;
      });
    },
  };
}
