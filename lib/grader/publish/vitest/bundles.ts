/** Bundles a Vitest lab. Its files first run against the reference, to find their tests. */
import type { LabDefinition, LabSettings } from "../../../contract/lab";
import type { SourceFiles, Stop, TestReport } from "../../../contract/report";
import { findTestLine, type TestLine, type TestSources } from "../../../contract/test-sources";
import { compile, type CompiledModule } from "../../compile";
import type { ListedTest } from "../../harness/vitest/suite";
import { TrustedRealm } from "../../trusted/realm";
import { bundleLab, type LabBundle, type TestBundles } from "../bundle-lab";
import type { ExemptTest } from "../exempt-tests";
import { testSources } from "../test-sources";
import { collectValueImports, findSelfComparisons, listComparedModules } from "./comparisons";
import { assignStages } from "./file-stages";
import { listTestFiles, refuseLab, type VitestFile } from "./folder";
import { readTestModules } from "./modules";
import { joinTitles, planFiles } from "./plan";
import { createVitestPlugin, writeImport } from "./plugin";

interface VitestLab {
  readonly root: string;
  readonly folder: string;
  readonly lab: LabDefinition;
  readonly settings: LabSettings;
  readonly starter: SourceFiles;
  readonly solution: SourceFiles;
  readonly exempt: readonly ExemptTest[];
}

interface LocatedTest extends ListedTest {
  readonly at: TestLine;
}

/** @throws LabError for what a lab does not support, with its file and line */
export async function bundleVitestLab(sources: VitestLab): Promise<TestBundles> {
  const { root, folder, lab, settings } = sources;
  const modules = readTestModules(folder, lab.files);
  const files = listTestFiles(folder);
  const testFiles = [...modules.keys()];

  const selfComparisons = new Set(files.flatMap((file) => findSelfComparisons(modules, file)));
  if (selfComparisons.size > 0) refuseLab(folder, [...selfComparisons]);

  const bundle = (visible: string, hidden = ""): Promise<LabBundle> => {
    const suites = { "<visible>": visible, "<hidden>": hidden };
    const plugins = [createVitestPlugin(root, folder, modules, suites)];
    return bundleLab({
      root,
      folder,
      tests: "<visible>",
      hidden: hidden && "<hidden>",
      sourcemap: true,
      plugins,
    });
  };

  const listing = await bundle(writeSuite("createListingSuite", files));
  const { reports, reference } = await runReference(sources, listing.code);
  const listed = listTests(folder, files, testSources(root, folder, listing, testFiles), reports);

  const graded = files.map((file, index) => {
    const tests = listed[index]?.filter(({ mode }) => mode !== "todo") ?? [];
    if (tests.length === 0) refuseLab(folder, [`${file.name}:1: this file has no tests.`]);
    return { ...file, tests };
  });
  const plans = planFiles(folder, graded, settings, sources.exempt);

  const select = <T>(items: readonly T[], hidden: boolean): T[] =>
    items.filter((_, index) => files[index]?.hidden === hidden);
  const withComparisons = files.map((file) => ({
    ...file,
    compared: file.hidden ? listComparedModules(collectValueImports(modules, file.name)) : [],
  }));
  const writePart = (hidden: boolean): string =>
    writeSuite("createSuite", select(withComparisons, hidden), select(plans, hidden), reference);
  const [visible, full] = await Promise.all([
    bundle(writePart(false)),
    files.some(({ hidden }) => hidden) ? bundle(writePart(false), writePart(true)) : undefined,
  ]);

  const ids = plans.flatMap(({ tests }) => tests.map(({ id }) => id));
  const located = graded.flatMap(({ tests }) => tests);
  const hiddenTitles = select(plans, true).flatMap(({ tests }) =>
    tests.map(({ id }) => [id, joinTitles(located[ids.indexOf(id)]?.titles ?? [])] as const),
  );
  const findLines = (wanted: ListedTest["mode"]): TestLine[] =>
    listed.flat().flatMap(({ mode, at }) => (mode === wanted ? [at] : []));
  const simulates = listing.inputs.some((input) => input.endsWith("harness/vitest/simulate.ts"));

  return {
    visible,
    full,
    entries: files,
    declarations: Object.fromEntries(located.map(({ at }, index) => [ids[index] ?? "", at])),
    bodies: new Map([...modules.values()].flatMap(({ bodies }) => [...bodies])),
    sites: Object.fromEntries(located.map(({ site }, index) => [ids[index] ?? "", site])),
    comparesWithReference: withComparisons.some(({ compared }) => compared.length > 0),
    marked: { skip: findLines("skip"), todo: findLines("todo") },
    testFiles,
    files: settings.files ? lab.files : assignStages(lab.files, files, modules),
    simulates,
    hiddenTitles: Object.fromEntries(hiddenTitles),
  };
}

/** The suite has the reference only if one of its files compares the student's code with it. */
function writeSuite(
  factory: string,
  files: readonly (VitestFile & { readonly compared?: readonly string[] })[],
  plans: unknown[] = [],
  reference: readonly CompiledModule[] = [],
): string {
  const isCompared = files.some(({ compared }) => compared?.length);
  const modules = (isCompared ? reference : []).map(
    ({ id, code, imports }) => `[${JSON.stringify(id)}, ${code}\n, ${JSON.stringify(imports)}]`,
  );
  const entries = files.map(({ compared }, index) => {
    const comparison = compared?.length ? `reference, compared: ${JSON.stringify(compared)}` : "";
    return `{ module: file${index}, ${comparison} }`;
  });
  return [
    `import { ${factory} } from "./lib/grader/harness/vitest/suite.ts";`,
    ...files.map(({ name }, index) => writeImport(`file${index}`, name)),
    `const reference = [${modules.join()}];`,
    `export default ${factory}([${entries.join()}], ${JSON.stringify(plans)});`,
  ].join("\n");
}

function listTests(
  folder: string,
  files: readonly VitestFile[],
  lines: TestSources,
  reports: readonly Omit<TestReport, "realMs">[],
): LocatedTest[][] {
  return reports.map(({ failure, result }, index) => {
    const locate = (stack = ""): TestLine =>
      findTestLine(lines, stack) ?? { path: files[index]?.name ?? "", line: 1 };
    if (!failure)
      return (result as ListedTest[]).map((test) => ({ ...test, at: locate(test.stack) }));
    const at = locate(failure.stack);
    return refuseLab(folder, [`${at.path}:${at.line}: ${failure.thrown ?? failure.message?.en}`]);
  });
}

/** The reference is the author's own code, so V8 may run it. */
async function runReference(
  { folder, lab, starter, solution }: VitestLab,
  bundle: string,
): Promise<{ reports: Omit<TestReport, "realMs">[]; reference: readonly CompiledModule[] }> {
  const refuse = ({ at, message }: Stop): never =>
    refuseLab(folder, [`solution/${at ? `${at.file}:${at.line}` : ""}: ${message}`]);
  const realm = new TrustedRealm(bundle);
  const { api } = realm.describe();
  const compiled = compile(solution, { files: lab.files, starter, api, skipsLanguageHints: true });
  if (!compiled.ok) refuse(compiled.stop);
  for (const module of compiled.modules) realm.define(module);
  const events = await realm.run({ seed: 1, verbose: true });
  for (const event of events) if (event.type === "stopped") refuse(event.stop);
  const reports = events.flatMap((event) => (event.type === "finished" ? [event.report] : []));
  return { reports, reference: compiled.modules };
}
