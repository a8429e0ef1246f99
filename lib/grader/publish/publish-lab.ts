import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { ReportBuilder } from "../build-report";
import { compile } from "../compile";
import type { Sandbox } from "../engine/engine";
import { engineName } from "../engine/name";
import { borrowedSourcesFile } from "../../contract/borrowed-files";
import {
  hiddenTitlesFile,
  starterPath,
  type LabDefinition,
  type LabFile,
  type LabManifest,
  type LabSettings,
} from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { mutantsFile } from "../../contract/source-changes";
import { stageMapFile } from "../../contract/stage-map";
import type { TestBody } from "../../contract/test-sources";
import { minifyBorrowed } from "./borrowed";
import { bundleLab, type TestBundles } from "./bundle-lab";
import { inChinese } from "./comments";
import { loadDefinition, loadSettings } from "./definition";
import { describeBundle } from "./describe-bundle";
import { describeFailure } from "./describe-failure";
import { digest, readText, writeFileAtomic } from "../../files";
import { findExemptTests, type ExemptTest } from "./exempt-tests";
import { compilerDigest } from "./tool-digests";
import { fuelLimit } from "./fuel-limit";
import { Inputs, publisherDigest } from "./inputs";
import { LabError, reportMissing, TooSlowError } from "./lab-error";
import { messageTexts } from "./messages";
import { checkFileUse, exposureProblem, type FileUse, fileUseFile } from "./exposure";
import { publishPreview } from "./preview";
import { mapStages } from "./stages/stage-lines";
import { createTestFilesPlugin } from "./test-files-plugin";
import { findHiddenAccess, writeTestSources } from "./published-tests";
import { allEntries } from "./translations";
import { bundleVitestLab } from "./vitest/bundles";
import { isVitestLab, listScripts, readLabAliases } from "./vitest/folder";
import { readStageTitles } from "./vitest/plan";

export { LabError };

/** More fuel than any reference needs. */
const measuringFuel = 1_000_000;
/** An exercise that was written for Node may take minutes in the sandbox. It is refused sooner. */
const measuringFuelForVitest = 50_000;
/** Code that allocates a lot would need minutes even for that much fuel. */
const measuringSecondsForVitest = 15;

export interface PublishOptions {
  readonly root: string;
  /** The lab's folder. */
  readonly folder: string;
  readonly buildDir: string;
  /** The tests of a built-in lab are proven by its mutants, and are bundled as they are. */
  readonly isBuiltIn?: boolean;
  /** Set for a course's own version of a built-in lab, whose hidden tests may be its author's. */
  readonly isOverridden?: boolean;
  readonly engineFor: (bundle: string) => Promise<Sandbox>;
}

/**
 * Writes a lab's bundles and manifest to build/labs/<id>/, unless its inputs are unchanged. The
 * fuel limit follows from `referenceFuel`. If lab.ts leaves that out, the reference is graded to
 * measure it, and must pass.
 * @returns whether the lab was rebuilt
 */
export async function publishLab(options: PublishOptions): Promise<{ id: string; fresh: boolean }> {
  const { root, folder, buildDir } = options;
  const lab = await loadDefinition(root, folder);
  if (lab.id !== path.basename(folder))
    throw new LabError(`${folder}/lab.ts: the id "${lab.id}" must match the folder name.`);
  refuseMutantFiles(folder);

  const sources = readAll(folder, lab.files, starterPath);
  const { starter, borrowed } = await minifyBorrowed(root, folder, lab, sources);
  const solution = readAll(
    folder,
    lab.files.filter((file) => !file.readonly),
    (file) => `solution/${file.path}`,
  );

  const translationEntries = allEntries(root, buildDir);
  const translations = new Map(translationEntries.map(({ en, zh }) => [en, zh]));
  const translate = (text = "") => ({ en: text, zh: inChinese(text, translations) });
  const chineseStarter = Object.fromEntries(
    lab.files.map((file) => [file.path, translate(starter[file.path]).zh]),
  );
  const borrowedSources = Object.fromEntries(
    Object.keys(borrowed).map((name) => [name, translate(sources[name])]),
  );
  const starterMessages = new Set(Object.values(sources).flatMap(messageTexts));
  const messages = translationEntries.filter(({ en }) => starterMessages.has(en));

  // Only a Vitest lab has settings, so the code below also uses them to tell the two kinds apart.
  const settings = isVitestLab(folder) ? await loadSettings(root, folder) : undefined;
  const target = path.join(buildDir, "labs", lab.id);
  const inputs = new Inputs(root, path.join(target, "inputs.json"), [
    publisherDigest(root),
    compilerDigest(root),
    engineName,
    JSON.stringify([
      options.isOverridden,
      lab,
      starter,
      chineseStarter,
      borrowedSources,
      messages,
      solution,
      settings,
      listScripts(folder),
    ]),
    JSON.stringify(settings ? [readStageTitles(folder), readLabAliases(folder)] : null),
  ]);
  if (inputs.unchanged()) return { id: lab.id, fresh: false };
  inputs.forget();

  const parts = { lab, settings, sources, starter, chineseStarter, messages, solution };
  const trial = await tryLab(options, parts, []);
  const { bundles, preview, draft, loadEngine } = trial;
  const { visible, full, marked, hiddenTitles } = bundles;

  const referenceFuel = lab.referenceFuel ?? findReferenceFuel(trial);
  const limit = Math.max(fuelLimit(referenceFuel), lab.limits?.fuel ?? 0);
  const limited = { ...draft, fuel: { reference: referenceFuel, limit } };

  const manifest: LabManifest = {
    ...limited,
    ...(Object.keys(borrowed).length > 0 && { borrowed }),
    startsAt: lab.startsAt || (await findFirstFailure(await loadEngine(), limited)),
    ...(full && { hiddenTests: findHiddenAccess(options, lab, bundles) }),
    ...(preview && { preview: await publishPreview(target, draft, preview.code, solution) }),
  };

  writeTestSources(options, target, draft, bundles);
  writeFileAtomic(path.join(target, borrowedSourcesFile), JSON.stringify(borrowedSources));
  writeFileAtomic(path.join(target, fileUseFile), JSON.stringify(trial.fileUse));
  if (marked) writeFileAtomic(path.join(target, "marked.json"), JSON.stringify(marked));
  // Students get the manifest, so these titles have a file of their own.
  if (hiddenTitles)
    writeFileAtomic(path.join(target, hiddenTitlesFile), JSON.stringify(hiddenTitles));

  writeFileAtomic(path.join(target, stageMapFile), JSON.stringify(mapStages(manifest, solution)));
  writeFileAtomic(path.join(target, "visible.js"), visible.code);
  writeFileAtomic(path.join(target, "full.js"), (full ?? visible).code);
  writeFileAtomic(path.join(target, "manifest.json"), JSON.stringify(manifest));

  inputs.remember([...new Set([visible, full, preview].flatMap((bundle) => bundle?.inputs ?? []))]);
  return { id: lab.id, fresh: true };
}

/** The parts of a lab that are read from its folder before it is bundled. */
interface LabParts {
  readonly lab: LabDefinition;
  readonly settings: LabSettings | undefined;
  /** The starter as it is written, with the source of borrowed files. */
  readonly sources: SourceFiles;
  readonly starter: SourceFiles;
  readonly chineseStarter: SourceFiles;
  readonly messages: LabManifest["messages"];
  readonly solution: SourceFiles;
}

/** A lab's bundles under some rules, and the reference's reports if the build needs them. */
interface Trial {
  readonly bundles: TestBundles;
  readonly fileUse: FileUse;
  readonly preview: TestBundles["visible"] | undefined;
  readonly draft: LabManifest;
  readonly loadEngine: () => Promise<Sandbox>;
  readonly reports: readonly Report[];
  readonly failed: Report | undefined;
}

/** Bundles the lab and grades its reference. It starts again if it finds more exempt tests. */
async function tryLab(
  options: PublishOptions,
  parts: LabParts,
  exempt: readonly ExemptTest[],
): Promise<Trial> {
  const { root, folder, engineFor } = options;
  const { lab, settings, sources, starter, chineseStarter, messages, solution } = parts;

  const previewFile = path.join(folder, "preview.ts");
  const [bundles, preview] = await Promise.all([
    settings
      ? bundleVitestLab({ root, folder, lab, settings, starter, solution, exempt })
      : bundleSuites(options),
    existsSync(previewFile) ? bundleLab({ root, folder, tests: previewFile }) : undefined,
  ]);
  const { visible, full, simulates, testFiles = [] } = bundles;

  const served = [...visible.inputs, ...(preview?.inputs ?? [])];
  const problem = exposureProblem(
    lab,
    served
      .map((file) => path.resolve(root, file))
      // A Vitest lab's tests may lie in solution/.
      .filter((file) => !testFiles.some((name) => path.join(folder, name) === file))
      .map((file) => path.relative(path.dirname(folder), file)),
  );
  if (problem !== undefined) throw new LabError(`labs/${lab.id}: ${problem}`);
  const fileUse = checkFileUse(options, lab, bundles, served);

  const fullCode = (full ?? visible).code;
  const readonlyTexts = lab.files
    .filter((file) => file.readonly)
    .map((file) => `${file.path}:${sources[file.path] ?? ""}`);
  const version = digest(
    visible.versioned,
    (full ?? visible).versioned,
    compilerDigest(root),
    engineName,
    JSON.stringify([
      lab.files.map(({ stage: _first, lastStage: _last, ...file }) => file),
      lab.limits ?? null,
    ]),
    ...readonlyTexts,
  );

  const { groups, tests: titles, api, openProblem } = describeBundle(fullCode);
  const draft: LabManifest = {
    ...lab,
    files: bundles.files ?? lab.files,
    version,
    minutes: Object.values(lab.stages).reduce((sum, each) => sum + each),
    groups: groups.map((group) => ({
      ...group,
      splitFrom: lab.splitFrom?.[group.id],
      ...(lab.givenStages?.includes(group.id) && { isGiven: true }),
    })),
    tests: titles,
    ...(openProblem && { openProblem }),
    starter,
    translated: { zh: chineseStarter },
    messages,
    api,
    ...(settings && { hasTimers: true }),
    fuel: { reference: 0, limit: settings ? measuringFuelForVitest : measuringFuel },
    bundles: { visible: "visible.js", full: "full.js" },
  };

  let engine: Promise<Sandbox> | undefined;
  const loadEngine = () => (engine ??= engineFor(fullCode));
  // Only simulations vary much with the seed.
  const seeds = settings && !simulates ? [1] : [1, 2, 3];
  const reports =
    settings || !options.isBuiltIn || lab.referenceFuel === undefined
      ? await gradeReference(await loadEngine(), draft, solution, seeds)
      : [];

  const failed = reports.find(({ verdict }) => verdict !== "passed");
  const moreExempt = failed ? findExemptTests(exempt, failed) : [];
  if (moreExempt.length > 0) return tryLab(options, parts, [...exempt, ...moreExempt]);

  return { bundles, fileUse, preview, draft, loadEngine, reports, failed };
}

async function bundleSuites({ root, folder, isBuiltIn }: PublishOptions): Promise<TestBundles> {
  const bodies = new Map<string, TestBody>();
  const files = { root, folder, replacesExports: !isBuiltIn };
  const options = { root, folder, tests: path.join(folder, "tests.ts"), sourcemap: true };
  const hidden = path.join(folder, "hidden.ts");
  const [visible, full] = await Promise.all([
    bundleLab({ ...options, plugins: [createTestFilesPlugin({ ...files, bodies })] }),
    existsSync(hidden)
      ? bundleLab({ ...options, hidden, plugins: [createTestFilesPlugin(files)] })
      : undefined,
  ]);
  const entries = [
    { name: "tests.ts", hidden: false },
    { name: "hidden.ts", hidden: true },
  ];
  return { visible, full, entries, bodies };
}

/** If the starter fails no visible test, this is the first test, and `check` objects. */
async function findFirstFailure(engine: Sandbox, manifest: LabManifest): Promise<string> {
  const { tests } = await gradeHere(engine, manifest, manifest.starter, 1);
  const failed = tests.find(({ status, hidden }) => status === "failed" && !hidden);
  return (failed ?? manifest.tests[0])?.id ?? "";
}

/** Nothing reads such files, so the lab would lose those mutants without a word. */
function refuseMutantFiles(folder: string): void {
  const place = path.join(folder, "mutants");
  const [file] = existsSync(place) ? readdirSync(place) : [];
  if (file === undefined) return;

  throw new LabError(
    `${folder}/mutants/${file}: a lab's mutants belong in ${mutantsFile}. Move mutants/ out of the lab, and create each one again with npm run mutant.`,
  );
}

function readAll(
  folder: string,
  files: readonly LabFile[],
  where: (file: LabFile) => string,
): Record<string, string> {
  return Object.fromEntries(
    files.map((file) => {
      const text = readText(path.join(folder, where(file)));
      if (text === undefined) throw reportMissing(folder, where(file));
      return [file.path, text];
    }),
  );
}

/** Grades the reference with each seed, until it fails. That report also says why hidden tests fail. */
async function gradeReference(
  engine: Sandbox,
  manifest: LabManifest,
  solution: SourceFiles,
  seeds: readonly number[],
): Promise<Report[]> {
  const processorSeconds = manifest.hasTimers ? measuringSecondsForVitest : undefined;
  const reports: Report[] = [];
  for (const seed of seeds) {
    const report = await gradeHere(engine, manifest, solution, seed, { processorSeconds });
    const hidesCause = report.tests.some(({ failure }) => failure?.code === "hidden");
    const revealing = { processorSeconds, revealHidden: true };
    reports.push(
      hidesCause && !report.stop
        ? await gradeHere(engine, manifest, solution, seed, revealing)
        : report,
    );
    if (report.verdict !== "passed") break;
  }
  return reports;
}

/** The reference's highest fuel use. Throws a LabError if it does not pass. */
function findReferenceFuel({ bundles: { declarations }, draft, reports, failed }: Trial): number {
  if (!failed) return Math.max(...reports.map(({ fuel }) => fuel));

  const message = `labs/${draft.id}: the solution does not pass. ${describeFailure(failed, declarations)}`;
  const hadTimeLimit = declarations !== undefined;
  if (hadTimeLimit && failed.stop?.code === "too-slow") throw new TooSlowError(message);
  throw new LabError(message);
}

/** Grades trusted files in this process: for the build and for tests. */
export async function gradeHere(
  engine: Sandbox,
  manifest: LabManifest,
  files: SourceFiles,
  seed: number,
  {
    processorSeconds,
    revealHidden = false,
  }: { processorSeconds?: number; revealHidden?: boolean } = {},
): Promise<Report> {
  const begun = performance.now();
  const builder = new ReportBuilder({
    manifest,
    seed,
    files,
    hidden: true,
    revealHidden,
    engine: engine.name,
  });
  const compiled = compile(files, manifest);
  const compileFailure = compiled.ok ? {} : { stop: compiled.stop };
  if (compiled.modules.length === 0)
    return builder.finish({ ...compileFailure, fuel: 0, realMs: performance.now() - begun });
  const limits = {
    fuel: manifest.fuel.limit,
    memoryBytes: (manifest.limits?.memoryMb ?? 64) * 2 ** 20,
    processorSeconds,
  };
  const start = { seed, ...(revealHidden && { revealHidden }) };
  const outcome = await engine.drive(compiled.modules, limits, start, (json) => {
    builder.add(json, performance.now() - begun);
  });
  const habits = compiled.habits.map(({ habit }) => habit);
  return builder.finish({
    ...outcome,
    ...compileFailure,
    habits,
    realMs: performance.now() - begun,
  });
}
