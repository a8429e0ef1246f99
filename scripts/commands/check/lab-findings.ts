/** Checks built labs. */
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import { diskFiles } from "@/lib/content/files/files";
import { readLanguages } from "@/lib/content/course/languages";
import type { LabManifest } from "@/lib/contract/lab";
import { digest } from "@/lib/files";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import type { Languages } from "@/lib/i18n/locales";
import { breakItFindings, breakItVariants } from "../../shared/checks/break-it";
import type { Depth } from "../../shared/checks/depth";
import { finding, houseRule, type Finding } from "../../shared/checks/finding";
import { deepFindings, failsWithSeedOne, quickFindings } from "../../shared/checks/grades";
import { applyMutant } from "@/lib/grader/mutant";
import { houseFindings } from "./house-rules";
import { openProblemFindings } from "./open-problem";
import { orderFindings } from "../../shared/checks/order";
import { yamlFindings } from "./yaml";
import { PassedBefore } from "../../shared/checks/passed-before";
import { sampleFindings } from "./sample";
import { checkSimulations } from "./simulations";
import { readAuditedLab } from "../../shared/checks/audit/audit";
import { findWeakTests, wrongCodeFinding } from "../../shared/checks/wrong-code";
import { createPassLister } from "../../shared/checks/wrong-code/wrong-solutions";
import type { FailsTest } from "./simulations/mistake-trials";
import { secretFindings } from "./secrets";
import { labSources, readDefinition, type LabSources } from "@/lib/lab-folder/sources";
import { minutesFinding, stageFindings } from "./stages";
import { measureStages } from "../../shared/stage-size/stage-sizes";
import type { RunningChecks } from "./tally";
import { methodFindings, textFindings } from "./texts";
import { tradeOffFindings } from "./trade-offs";
import { replaceAliases, typeErrors, type Variant } from "./types";
import { readMembers, type Members } from "./uncalled-methods";
import { mutantRuns } from "../../build-tools/mutant-runs";
import { listUntranslatedTexts } from "../../shared/derived-files/comments";
import { staleFiles } from "../../shared/derived-files/lab";
import { canBuild, readManifest, root } from "../../shared/built-labs";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";
import { isBuiltInLab } from "../../shared/checks/recorded-cost";
import { vitestFindings } from "./vitest-files";
import { checkTestTypes, type TestTypeErrors } from "./test-types";
import { shortenList } from "../../shared/shorten-list";

const buildDir = path.join(root, "build");
const oneLabPerCore = pLimit(availableParallelism());

export interface Settings {
  readonly declarations: string;
  /** Comments that a Chinese reader would get in English. */
  readonly english: readonly string[];
  readonly depthOf: (id: string) => Depth;
  /** A digest of the check's code. Without it, no result is saved. */
  readonly checker: string | undefined;
}

/** Shared by the checks of all labs. */
interface Shared extends Settings {
  readonly graders: GraderPool;
  readonly apiMembers: Members;
  readonly languages: Languages;
}

/** A lab whose definition cannot be read is left out. It gets its error when it is checked itself. */
export async function readUntranslatedComments(
  ids: readonly string[],
  declarations: string,
): Promise<string[]> {
  if ((await readLanguages(diskFiles(root))).length < 2) return [];

  const results = await Promise.allSettled(ids.map((id) => readDefinition(root, id)));
  const labs = results.flatMap((lab) => (lab.status === "fulfilled" ? lab.value : []));
  return listUntranslatedTexts(root, labs, declarations);
}

/** All checks start at once, so that no core waits for a lab's last grade or for the type checker. */
export async function startChecks(
  ids: readonly string[],
  settings: Settings,
): Promise<RunningChecks> {
  const languages = await readLanguages(diskFiles(root));
  const graders = createGraderPool({
    size: Math.min(ids.length, availableParallelism()),
    buildDir,
    revealHidden: canBuild,
  });
  const labs = ids.map((id) => ({ id, lab: readSources(id) }));
  const types = Promise.allSettled(labs.map(({ lab }) => lab)).then((results) => {
    const complete = results.flatMap((lab) => (lab.status === "fulfilled" ? [lab.value] : []));
    // A type error changes no grade, so it is a house rule.
    const builtIn = complete.filter(({ definition }) => isBuiltInLab(definition.id));
    return checkTypes(builtIn, settings);
  });
  const apiMembers = readMembers(settings.declarations);
  const shared = { ...settings, graders, apiMembers, languages };

  return {
    findings: new Map(labs.map(({ id, lab }) => [id, check(id, lab, types, shared)])),
    close: () => graders.close(),
  };
}

interface TypeErrors {
  readonly byVariant: ReadonlyMap<string, string[]>;
  readonly byLab: ReadonlyMap<string, TestTypeErrors>;
}

async function checkTypes(labs: readonly LabSources[], settings: Settings): Promise<TypeErrors> {
  if (labs.length === 0) return { byVariant: new Map(), byLab: new Map() };
  return {
    byVariant: await checkCodeTypes(labs, settings),
    byLab: await checkTestTypes(root, labs),
  };
}

/** Type-checks the variants of the labs whose code has changed. An edit of the tests leaves them as they are. */
async function checkCodeTypes(
  labs: readonly LabSources[],
  { declarations, depthOf, checker }: Settings,
): Promise<Map<string, string[]>> {
  const byLab = new Map(labs.map((lab) => [lab.definition.id, variants(lab, depthOf)]));
  const digestOf = (id: string) => digest(JSON.stringify([checker, declarations, byLab.get(id)]));
  const passedBefore = checker
    ? new PassedBefore<true>(root, { name: "_types", digestOf }, depthOf)
    : undefined;
  const due = [...byLab].filter(([id]) => !passedBefore?.recall(id) || process.env.CI);
  if (due.length === 0) return new Map();

  const errors = await typeErrors(
    due.flatMap(([, ofLab]) => ofLab),
    declarations,
  );
  for (const [id, ofLab] of due) {
    const hasPassed = ofLab.every(({ name }) => errors.get(name)?.length === 0);
    passedBefore?.remember(id, hasPassed || undefined);
  }
  return errors;
}

/** Uses the manifest, which has every field of lab.ts. */
async function readSources(id: string): Promise<LabSources> {
  const manifest = readManifest(id);
  if (!manifest) throw new Error("its manifest is missing from build/labs");
  return labSources(path.join(root, "labs", id), manifest);
}

async function check(
  id: string,
  reading: Promise<LabSources>,
  types: Promise<TypeErrors>,
  { graders, apiMembers, languages, english, depthOf }: Shared,
): Promise<Finding[]> {
  const manifest = readManifest(id);
  if (!manifest) return [finding("the lab is built", "its manifest is missing from build/labs")];

  let lab: LabSources;
  try {
    lab = await reading;
  } catch (error) {
    return [
      finding("its folder is complete", error instanceof Error ? error.message : String(error)),
    ];
  }

  const spoiledFindings = lab.spoiled.map(({ name, problem }) =>
    finding(`mutant ${name} fits the reference`, problem),
  );
  const [errors, grades] = await Promise.all([
    types,
    oneLabPerCore(() => grade(lab, manifest, graders, depthOf(id))),
  ]);
  const codeTypeErrors = variants(lab, depthOf).flatMap(({ name }) =>
    shortenList(errors.byVariant.get(name) ?? [], 10).map(
      (error) => `${name.slice(id.length + 1)}: ${error}`,
    ),
  );

  const listErrors = (side: keyof TestTypeErrors) =>
    shortenList(errors.byLab.get(id)?.[side] ?? [], 20).join("\n    ");

  const stale = [...staleFiles(lab.folder, lab.definition).keys()];
  const all = [
    finding(
      "generated files are up to date",
      stale.length > 0 ? `run npm run generate, for ${stale.join(", ")}` : "",
      "生成的文件已经过期，请运行 generate。",
    ),
    ...spoiledFindings,
    houseRule(
      `the starter${depthOf(id) === "deep" ? ", solutions and mutants" : " and solutions"} type-check`,
      codeTypeErrors.join("\n    "),
    ),
    houseRule("the tests and the lab's other code type-check", listErrors("solution")),
    houseRule("the starter fits the tests", listErrors("starter")),
    ...textFindings(lab, manifest, english, languages),
    ...methodFindings(lab, apiMembers, languages),
    ...tradeOffFindings(lab, languages),
    ...yamlFindings(lab),
    ...stageFindings(manifest),
    ...(isBuiltInLab(id) ? [minutesFinding(manifest, measureStages(manifest, lab))] : []),
    ...(isBuiltInLab(id) ? houseFindings(lab) : []),
    ...orderFindings(root, lab),
    // A visible Vitest file's imports of the solution lead to the student's code.
    ...(isVitestLab(lab.folder)
      ? vitestFindings(buildDir, lab)
      : secretFindings(root, lab, manifest)),
    ...grades,
  ];

  return all.filter(({ isHouseRule }) => !isHouseRule || isBuiltInLab(id));
}

async function grade(
  lab: LabSources,
  manifest: LabManifest,
  sandbox: GraderPool,
  depth: Depth,
): Promise<Finding[]> {
  const { caught } = await mutantRuns(lab, manifest, buildDir, { mayWrite: canBuild });
  const audited = readAuditedLab(buildDir, manifest, lab.solution);
  const judgeTests = async (grades: readonly Finding[]): Promise<Finding[]> => {
    if (isBuiltInLab(manifest.id) || failsWithSeedOne(grades)) return [];
    const listPassed = createPassLister(sandbox, manifest);
    return [wrongCodeFinding(await findWeakTests(lab, audited, listPassed))];
  };

  if (depth === "quick") {
    const grades = await quickFindings(lab, manifest, sandbox, caught);
    return [
      ...grades,
      ...(await judgeTests(grades)),
      ...(await breakItFindings(lab, buildDir, sandbox, depth)),
    ];
  }
  const trusted = new TrustedGrader(manifest, buildDir);
  try {
    const grades = await deepFindings(lab, manifest, sandbox, trusted, caught);
    // A mistake in a plan may be the reason why the solution fails with other seeds.
    const solutionFails = failsWithSeedOne(grades);
    const fails: FailsTest = async (files, test) => {
      const start = { seed: 1, only: [test] };
      const report =
        (await trusted.grade(files, { ...start, failFast: true })) ??
        (await sandbox.grade({ ...start, lab: manifest.id, files }));
      return !report.stop && report.tests.some(({ status }) => status === "failed");
    };
    return [
      ...grades,
      ...(await judgeTests(grades)),
      ...(solutionFails ? [] : await checkSimulations(audited, lab, fails)),
      ...(await openProblemFindings(lab, manifest, sandbox)),
      ...(await breakItFindings(lab, buildDir, sandbox, depth)),
      ...(await sampleFindings(lab, manifest, sandbox, trusted)),
    ];
  } finally {
    await trusted.close();
  }
}

/** A lab's starter and solutions, and for a deep check its mutants and bugs. Their names are unique across labs. */
function variants(lab: LabSources, depthOf: (id: string) => Depth): Variant[] {
  const isDeep = depthOf(lab.definition.id) === "deep";
  const mutants = isDeep ? lab.mutants : [];
  const named = [
    { name: "starter", files: lab.starter },
    { name: "solution", files: lab.solution },
    ...(lab.alternative ? [{ name: "alternative", files: lab.alternative }] : []),
    ...mutants.map((mutant) => ({
      name: `mutant ${mutant.name}`,
      files: applyMutant(lab.solution, mutant),
    })),
    ...(isDeep ? breakItVariants(lab) : []),
  ];
  return named.map(({ name, files }) => ({
    lab: lab.definition.id,
    name: `${lab.definition.id} ${name}`,
    files: replaceAliases(files, lab.definition.files),
  }));
}
