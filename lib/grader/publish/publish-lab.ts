import { existsSync } from "node:fs";
import path from "node:path";
import { ReportBuilder } from "../build-report";
import { compile } from "../compile";
import type { Sandbox } from "../engine/engine";
import { lacksMethod, unusable } from "../../contract/failure-messages";
import { accidentMessage } from "../harness/vitest/names";
import { engineName } from "../engine/name";
import {
  hiddenTitlesFile,
  starterPath,
  type LabDefinition,
  type LabFile,
  type LabManifest,
  type LegacyLabDefinition,
} from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { bundleLab, type TestBundles } from "./bundle-lab";
import { inChinese } from "./comments";
import { loadDefinition, loadSettings } from "./definition";
import { describeBundle } from "./describe-bundle";
import { digest, readText, writeFileAtomic } from "../../files";
import { authorNotesFile, type AuthorNotes, type ExemptTests } from "./exempt-tests";
import { compilerDigest } from "./tool-digests";
import { fuelLimit } from "./fuel-limit";
import { Inputs, publisherDigest } from "./inputs";
import { LabError, reportMissing, TooSlowError } from "./lab-error";
import { messageTexts } from "./messages";
import { exposureProblem } from "./exposure";
import { publishPreview } from "./preview";
import { createReplacedExportsPlugin } from "./replaced-exports";
import { testSources } from "./test-sources";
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
  /** The tests of a built-in lab replace no export, so they are bundled as they are. */
  readonly isBuiltIn?: boolean;
  readonly engineFor: (bundle: string) => Promise<Sandbox>;
}

/**
 * Writes a lab's bundles and manifest to build/labs/<id>/, unless its inputs are unchanged. The
 * fuel limit follows from `referenceFuel`. If lab.ts leaves that out, the reference is graded to
 * measure it, and must pass.
 * @returns whether the lab was rebuilt
 */
export function publishLab(options: PublishOptions): Promise<{ id: string; fresh: boolean }> {
  return publish(options, { accidents: [], earlierRules: new Map() });
}

/**
 * Calls itself with more `exempt` tests if the reference fails only because of a rule that they may
 * skip.
 */
async function publish(
  options: PublishOptions,
  exempt: ExemptTests,
): Promise<{ id: string; fresh: boolean }> {
  const { root, folder, buildDir, engineFor } = options;
  const lab = await loadDefinition(root, folder);
  if (lab.id !== path.basename(folder))
    throw new LabError(`${folder}/lab.ts: the id "${lab.id}" must match the folder name.`);
  const starter = readAll(folder, lab.files, starterPath);
  const solution = readAll(
    folder,
    lab.files.filter((file) => !file.readonly),
    (file) => `solution/${file.path}`,
  );
  const translationEntries = allEntries(root);
  const translations = new Map(translationEntries.map(({ en, zh }) => [en, zh]));
  const chineseStarter = Object.fromEntries(
    lab.files.map((file) => [file.path, inChinese(starter[file.path] ?? "", translations)]),
  );
  const starterMessages = new Set(Object.values(starter).flatMap(messageTexts));
  const messages = translationEntries.filter(({ en }) => starterMessages.has(en));
  // Only a Vitest lab has settings, so the code below also uses them to tell the two kinds apart.
  const settings = isVitestLab(folder) ? await loadSettings(root, folder) : undefined;
  const previewFile = path.join(folder, "preview.ts");
  const target = path.join(buildDir, "labs", lab.id);
  const inputs = new Inputs(root, path.join(target, "inputs.json"), [
    publisherDigest(root),
    compilerDigest(root),
    engineName,
    JSON.stringify([
      lab,
      starter,
      chineseStarter,
      messages,
      solution,
      settings,
      listScripts(folder),
    ]),
    JSON.stringify(settings ? [readStageTitles(folder), readLabAliases(folder)] : null),
  ]);
  if (inputs.unchanged()) return { id: lab.id, fresh: false };

  const [bundles, preview] = await Promise.all([
    settings
      ? bundleVitestLab({ root, folder, lab, settings, starter, solution, exempt })
      : bundleSuites(options, exempt),
    existsSync(previewFile) ? bundleLab({ root, tests: previewFile }) : undefined,
  ]);
  const { visible, full, declarations, marked, simulates, hiddenTitles, testFiles = [] } = bundles;
  const problem = exposureProblem(
    lab,
    [...visible.inputs, ...(preview?.inputs ?? [])]
      .map((file) => path.resolve(root, file))
      // A Vitest lab's tests may lie in solution/.
      .filter((file) => !testFiles.some((name) => path.join(folder, name) === file))
      .map((file) => path.relative(path.dirname(folder), file)),
  );
  if (problem !== undefined) throw new LabError(`labs/${lab.id}: ${problem}`);
  const fullCode = (full ?? visible).code;
  const readonlyTexts = lab.files
    .filter((file) => file.readonly)
    .map((file) => `${file.path}:${starter[file.path] ?? ""}`);
  const version = digest(
    visible.code,
    fullCode,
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
    ...readStageMinutes(lab, groups, folder),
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
    settings || bundles.hasCorrectedRules || lab.referenceFuel === undefined
      ? await gradeReference(await loadEngine(), draft, solution, seeds)
      : [];
  const accidents = [
    ...new Set([...exempt.accidents, ...(settings ? findAccidents(reports) : [])]),
  ];
  if (accidents.length > exempt.accidents.length) return publish(options, { ...exempt, accidents });
  const failed = reports.find(({ verdict }) => verdict !== "passed");
  if (failed && bundles.hasCorrectedRules) {
    const retried = await publishWithEarlierRules(options, exempt, failed, declarations);
    if (retried) return retried;
    // The first attempt reports the failure.
    if (exempt.earlierRules.size > 0) throw new EarlierRulesFail();
  }
  const referenceFuel = lab.referenceFuel ?? findReferenceFuel(lab.id, reports, declarations);
  const limit = Math.max(fuelLimit(referenceFuel), lab.limits?.fuel ?? 0);
  const limited = { ...draft, fuel: { reference: referenceFuel, limit } };
  const manifest: LabManifest = {
    ...limited,
    startsAt: lab.startsAt || (await findFirstFailure(await loadEngine(), limited)),
    ...(preview && { preview: await publishPreview(target, draft, preview.code, solution) }),
  };
  const visibleDeclarations = titles.flatMap(({ id, hidden }) =>
    hidden ? [] : [[id, declarations?.[id]] as const],
  );
  const sources = {
    ...testSources(root, folder, visible, testFiles),
    declarations: declarations && Object.fromEntries(visibleDeclarations),
  };
  writeFileAtomic(path.join(target, "tests.json"), JSON.stringify(sources));
  if (marked) writeFileAtomic(path.join(target, "marked.json"), JSON.stringify(marked));
  // Students get the manifest, so these titles have a file of their own.
  if (hiddenTitles)
    writeFileAtomic(path.join(target, hiddenTitlesFile), JSON.stringify(hiddenTitles));
  if (!options.isBuiltIn) {
    const lines = { ...testSources(root, folder, full ?? visible, testFiles), declarations };
    const notes: AuthorNotes = { lines, earlierRules: [...exempt.earlierRules] };
    writeFileAtomic(path.join(target, authorNotesFile), JSON.stringify(notes));
  }
  writeFileAtomic(path.join(target, "visible.js"), visible.code);
  writeFileAtomic(path.join(target, "full.js"), fullCode);
  writeFileAtomic(path.join(target, "manifest.json"), JSON.stringify(manifest));
  inputs.remember([...new Set([visible, full, preview].flatMap((bundle) => bundle?.inputs ?? []))]);
  return { id: lab.id, fresh: true };
}

/** The reference fails a test under the earlier rules too. */
class EarlierRulesFail extends Error {}

/** @returns undefined if the earlier rules do not make the reference pass */
async function publishWithEarlierRules(
  options: PublishOptions,
  exempt: ExemptTests,
  report: Report,
  declarations: TestBundles["declarations"],
): Promise<{ id: string; fresh: boolean } | undefined> {
  const earlierRules = new Map(exempt.earlierRules);
  for (const test of report.tests) {
    // Any test may have used the fuel that a stopped run lacks.
    if (earlierRules.has(test.id) || (test.status === "passed" && !report.stop)) continue;
    earlierRules.set(test.id, describeFailure({ ...report, tests: [test] }, declarations));
  }
  if (earlierRules.size === exempt.earlierRules.size) return undefined;
  try {
    return await publish(options, { ...exempt, earlierRules });
  } catch (error) {
    if (error instanceof EarlierRulesFail) return undefined;
    throw error;
  }
}

async function bundleSuites(
  { root, folder, isBuiltIn }: PublishOptions,
  exempt: ExemptTests,
): Promise<TestBundles> {
  const earlierRules = [...exempt.earlierRules.keys()];
  const plugins = isBuiltIn ? [] : [createReplacedExportsPlugin(root, folder)];
  const tests = path.join(folder, "tests.ts");
  const hidden = path.join(folder, "hidden.ts");
  const [visible, full] = await Promise.all([
    bundleLab({ root, tests, sourcemap: true, plugins, earlierRules }),
    existsSync(hidden)
      ? bundleLab({ root, tests, hidden, sourcemap: !isBuiltIn, plugins, earlierRules })
      : undefined,
  ]);
  const hasSchedules = (name: string) => readText(path.join(folder, name))?.includes(".schedules(");
  return { visible, full, hasCorrectedRules: !isBuiltIn && listScripts(folder).some(hasSchedules) };
}

/** If the starter fails no visible test, this is the first test, and `check` objects. */
async function findFirstFailure(engine: Sandbox, manifest: LabManifest): Promise<string> {
  const { tests } = await gradeHere(engine, manifest, manifest.starter, 1);
  const failed = tests.find(({ status, hidden }) => status === "failed" && !hidden);
  return (failed ?? manifest.tests[0])?.id ?? "";
}

/** An older lab.ts gives only its total minutes, which are then divided evenly among the stages. */
function readStageMinutes(
  { stages = {}, minutes }: Partial<LabDefinition & LegacyLabDefinition>,
  groups: LabManifest["groups"],
  folder: string,
): Pick<LabManifest, "stages" | "minutes" | "legacy"> {
  const times = Object.values(stages);
  if (times.length > 0) return { stages, minutes: times.reduce((sum, each) => sum + each) };
  if (minutes === undefined)
    throw new LabError(
      `${folder}/lab.ts: \`stages\` is missing or empty. Add the minutes for each group id in tests.ts, as in stages: { queue: 20 }`,
    );
  const each = Math.max(1, Math.round(minutes / groups.length));
  return { stages: Object.fromEntries(groups.map(({ id }) => [id, each])), minutes, legacy: true };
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
      const garbled = text.split("\n").findIndex((line) => line.includes("\uFFFD"));
      if (garbled >= 0)
        throw new LabError(
          `${folder}/${where(file)}:${garbled + 1}: this line is not UTF-8. Open the file in the encoding it was saved in (GBK, UTF-16, …) and save it as UTF-8.`,
        );
      return [file.path, text];
    }),
  );
}

/** Grades the reference with each seed, until it fails. */
async function gradeReference(
  engine: Sandbox,
  manifest: LabManifest,
  solution: SourceFiles,
  seeds: readonly number[],
): Promise<Report[]> {
  const seconds = manifest.hasTimers ? measuringSecondsForVitest : undefined;
  const reports: Report[] = [];
  for (const seed of seeds) {
    const report = await gradeHere(engine, manifest, solution, seed, seconds);
    reports.push(report);
    if (report.verdict !== "passed") break;
  }
  return reports;
}

/**
 * Lists the tests that fail because the reference catches an error of their callbacks. A hidden test
 * does not say why it fails, so it is listed too. If it has another reason, it fails again.
 */
function findAccidents(reports: readonly Report[]): string[] {
  const tests = reports.flatMap((report) => report.tests);
  return tests
    .filter(
      ({ failure }) =>
        failure?.code === "hidden" || failure?.message?.en.includes(accidentMessage.en),
    )
    .map(({ id }) => id);
}

/** The reference's highest fuel use. Throws a LabError if it does not pass. */
function findReferenceFuel(
  id: string,
  reports: readonly Report[],
  declarations: TestBundles["declarations"],
): number {
  const failed = reports.find(({ verdict }) => verdict !== "passed");
  if (!failed) return Math.max(...reports.map(({ fuel }) => fuel));
  const message = `labs/${id}: the solution does not pass. ${describeFailure(failed, declarations)}`;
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
  processorSeconds?: number,
): Promise<Report> {
  const begun = performance.now();
  const builder = new ReportBuilder({ manifest, seed, files, hidden: true, engine: engine.name });
  const compiled = compile(files, manifest);
  const compileFailure = compiled.ok ? {} : { stop: compiled.stop };
  if (compiled.modules.length === 0)
    return builder.finish({ ...compileFailure, fuel: 0, realMs: performance.now() - begun });
  const limits = {
    fuel: manifest.fuel.limit,
    memoryBytes: (manifest.limits?.memoryMb ?? 64) * 2 ** 20,
    processorSeconds,
  };
  const outcome = await engine.drive(compiled.modules, limits, { seed }, (json) => {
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

const testThrew =
  'The test itself threw an error. If it passes under Vitest, it needs something that a lab lacks. See "Vitest labs" in docs/lab-reference.md.';

function describeFailure(
  { stop, tests }: Report,
  declarations: TestBundles["declarations"],
): string {
  const failed = tests.find((test) => test.status !== "passed");
  const { message, thrown, expected, actual, at } = failed?.failure ?? {};
  const id = stop?.test ?? failed?.id ?? "";
  const declared = declarations?.[id];
  const test = declared ? `${id} (${declared.path}:${declared.line})` : id;
  if (stop?.code === "too-slow")
    return `It takes too long in ${test}. The sandbox is much slower than Node, so give that test a smaller input.`;
  if (stop) return `Stopped: ${JSON.stringify(stop)}`;
  const blamesResult = [unusable, lacksMethod].some(({ en }) => en === message?.en);
  const lines = [
    `It fails ${test}.`,
    blamesResult && declared ? testThrew : message?.en,
    thrown,
    at && `At solution/${at.file}:${at.line}`,
    expected && `Expected: ${expected}`,
    actual && `Actual: ${actual}`,
  ];
  return lines.filter(Boolean).join("\n  ");
}
