import { compiledReference, type ClusterBundle } from "@/cluster/ui/showcase/compiled-reference";
import { fetchText } from "@/lib/browser/download";
import {
  finishedFiles,
  finishingStage,
  listEditable,
  type DemonstrationOffer,
  type PartialSolution,
} from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { createBrowserGrader, type BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { CompiledModule } from "@/lib/grader/compile";
import { openRecords } from "@/lib/progress/client/reader-records";
import {
  keepPartialSolution,
  keepRejection,
  loadPartialSolution,
} from "@/lib/progress/client/runs";
import type { InCluster, WorkspaceLab, WorkspaceServices } from "@/lib/ui/workspace/types";
import { createTestTools, fetchTestSources } from "./debugging.client";
import { createLazy } from "./lazy";

type GraderUrls = Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;

/** Why a partial solution does not pass. */
interface Outcome extends Pick<DemonstrationOffer, "rejection"> {
  /** The ids of the stages that it fails. */
  readonly failed: readonly string[];
}

const passed: Outcome = { failed: [] };

/** Tests a student's finished files together with the reference, and stores a partial solution that passes for the cluster's page. */
export function createOfferFinder(
  lab: WorkspaceLab,
  urls: GraderUrls,
  { assets, shownFiles }: InCluster,
): { readonly find: NonNullable<WorkspaceServices["findOffer"]>; close(): void } {
  const editable = listEditable(lab);
  /** Most runs change only unfinished files, so they repeat the latest partial solution. */
  let latest: { key: string; abort: AbortController; outcome: Promise<Outcome> } | undefined;

  function close(): void {
    latest?.abort.abort();
    latest = undefined;
  }

  function judge(partial: PartialSolution): Promise<Outcome> {
    const key = keyOf(partial);
    if (latest?.key === key) return latest.outcome;
    close();
    const abort = new AbortController();
    const outcome = testAndKeep(partial, abort.signal);
    latest = { key, abort, outcome };
    outcome.catch(() => {
      if (latest?.outcome === outcome) close();
    });
    return outcome;
  }

  async function testAndKeep(partial: PartialSolution, signal: AbortSignal): Promise<Outcome> {
    const progress = await openRecords();
    const stored = await loadPartialSolution(progress, lab.id);
    if (stored && keyOf(stored) === keyOf(partial)) return passed;

    const options = await mixWithReference(partial.own, signal);
    const grader = createBrowserGrader({ ...options, unattended: true });
    const report = await grader.run(partial.files, { signal }).finally(() => grader.dispose());
    signal.throwIfAborted();
    if (report.verdict === "error")
      throw new Error(`The tests could not run: ${report.stop?.code}`);
    if (report.verdict === "passed") {
      await keepPartialSolution(progress, lab.id, partial);
      return passed;
    }

    const failures = report.tests.filter(({ status }) => status === "failed");
    const test = lab.tests.find(({ id }) => id === (failures[0]?.id ?? report.stop?.test));
    // A partial solution that does not load fails no single test.
    if (!test) return { failed: lab.groups.map(({ id }) => id) };

    const debuggingGrader = createLazy(() => createBrowserGrader(options));
    signal.addEventListener("abort", () => debuggingGrader.end((it) => it.dispose()));
    const tools = createTestTools(debuggingGrader.get, () => fetchTestSources(lab, urls));
    const changed = partial.own.filter(
      (path) => !stored?.own.includes(path) || stored.files[path] !== partial.files[path],
    );
    const files = changed.length > 0 ? changed : partial.own;
    return {
      failed: [test.group, ...failures.map(({ group }) => group)],
      rejection: { files, test, tools },
    };
  }

  /** The reference's files count as given ones, so no failure or value points into them. */
  async function mixWithReference(
    own: readonly string[],
    signal: AbortSignal,
  ): Promise<BrowserGraderOptions> {
    const bundle = JSON.parse(await fetchText(`${assets}/kit.json`, signal)) as ClusterBundle;
    const others = editable.filter((path) => !own.includes(path));
    const files = lab.files.map((file) =>
      others.includes(file.path) ? { ...file, readonly: true } : file,
    );
    const substitutes = others.map((path) => referenceModule(bundle, lab.id, path));
    return { ...urls, lab: { ...lab, files }, substitutes };
  }

  function createPartialSolution(own: readonly string[], written: SourceFiles): PartialSolution {
    const textOf = (path: string) => (own.includes(path) ? written : lab.starter)[path] ?? "";
    const files = Object.fromEntries(editable.map((path) => [path, textOf(path)]));
    return { own, files, labVersion: lab.version, assets };
  }

  async function checkRun(
    written: SourceFiles,
    done: readonly string[],
    left: readonly string[],
  ): Promise<DemonstrationOffer | undefined> {
    const [nextStage] = left;
    if (nextStage === undefined) return undefined;
    const own = finishedFiles(lab, done);
    // With no file of the reference, the partial solution is the run that has just failed.
    if (own.length === editable.length) return { neededStage: nextStage };
    const { failed, rejection } =
      own.length > 0 ? await judge(createPartialSolution(own, written)) : passed;
    const file = shownFiles.findLast((path) => own.includes(path));
    if (file && failed.length === 0) return { file };
    const needed = file ? failed : shownFiles.map((path) => finishingStage(lab, path));
    return { neededStage: left.find((id) => needed.includes(id)) ?? nextStage, rejection };
  }

  async function find(
    written: SourceFiles,
    done: readonly string[],
    left: readonly string[],
  ): Promise<DemonstrationOffer | undefined> {
    const offer = await checkRun(written, done, left);
    const progress = await openRecords();
    const rejection = offer?.rejection;
    const { files = [], test } = rejection ?? {};
    await keepRejection(progress, lab.id, test && { files, test });
    if (!offer || "file" in offer) return offer;

    // The cluster still has the last partial solution that passed.
    const stored = await loadPartialSolution(progress, lab.id);
    const file = shownFiles.findLast((path) => stored?.own.includes(path));
    return file ? { file, rejection } : offer;
  }

  return { find, close };
}

/** A file of the cluster's reference, in the form that the grader runs. */
function referenceModule(bundle: ClusterBundle, lab: string, path: string): CompiledModule {
  const id = path.replace(/\.ts$/, "");
  const { code, specifiers } = compiledReference(bundle, lab, id);
  // A reference imports only its lab's files and the API, whose id is "".
  const imports = specifiers.map((from) => [from, from.startsWith("./") ? from.slice(2) : ""]);
  return {
    id,
    path,
    // The grader expects the extra function of a module that counts loop iterations.
    code: `(function(){return ${code}})`,
    imports: Object.fromEntries(imports),
    asyncBounds: [],
  };
}

/** Leaves out the starter, whose comments depend on the page's language. */
function keyOf({ own, files, labVersion, assets }: PartialSolution): string {
  return JSON.stringify([labVersion, assets, own.map((path) => [path, files[path]])]);
}
