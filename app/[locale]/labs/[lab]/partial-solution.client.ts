import { compiledReference, type ClusterBundle } from "@/cluster/ui/showcase/compiled-reference";
import { fetchText } from "@/lib/browser/download";
import {
  finishedFiles,
  finishingStage,
  type DemonstrationOffer,
  type PartialSolution,
} from "@/lib/contract/partial-solution";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { createBrowserGrader, type BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { CompiledModule } from "@/lib/grader/compile";
import { openRecords } from "@/lib/progress/client/reader-records";
import { keepPartialSolution, loadPartialSolution } from "@/lib/progress/client/runs";
import type { InCluster, WorkspaceLab, WorkspaceServices } from "@/lib/ui/workspace/types";

type GraderUrls = Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;

/** Tests a student's finished files together with the reference, and stores a partial solution that passes for the cluster's page. */
export function createOfferFinder(
  lab: WorkspaceLab,
  urls: GraderUrls,
  { assets, shownFiles }: InCluster,
): NonNullable<WorkspaceServices["findOffer"]> {
  const editable = lab.files.flatMap(({ path, readonly }) => (readonly ? [] : [path]));
  /** Most runs change only unfinished files, so they repeat the latest partial solution. */
  let latest: { key: string; abort: AbortController; failed: Promise<string[]> } | undefined;

  /** The ids of the stages that the partial solution fails. */
  function failedStages(partial: PartialSolution): Promise<string[]> {
    const key = keyOf(partial);
    if (latest?.key === key) return latest.failed;
    latest?.abort.abort();
    const abort = new AbortController();
    const failed = testAndKeep(partial, abort.signal);
    latest = { key, abort, failed };
    failed.catch(() => {
      if (latest?.failed === failed) latest = undefined;
    });
    return failed;
  }

  async function testAndKeep(partial: PartialSolution, signal: AbortSignal): Promise<string[]> {
    const progress = await openRecords();
    const stored = await loadPartialSolution(progress, lab.id);
    if (stored && keyOf(stored) === keyOf(partial)) return [];
    const report = await runTests(partial, signal);
    signal.throwIfAborted();
    if (report.verdict === "error")
      throw new Error(`The tests could not run: ${report.stop?.code}`);
    if (report.verdict === "passed") {
      await keepPartialSolution(progress, lab.id, partial);
      return [];
    }
    const failed = report.tests.flatMap(({ group, status }) =>
      status === "failed" ? [group] : [],
    );
    // A partial solution that does not load fails no single test.
    return failed.length > 0 ? failed : lab.groups.map(({ id }) => id);
  }

  /** The partial solution has a sandbox of its own, and the student never sees its report, which could describe the reference. */
  async function runTests({ own, files }: PartialSolution, signal: AbortSignal): Promise<Report> {
    const bundle = JSON.parse(await fetchText(`${assets}/kit.json`, signal)) as ClusterBundle;
    const substitutes = editable
      .filter((path) => !own.includes(path))
      .map((path) => referenceModule(bundle, lab.id, path));
    const grader = createBrowserGrader({ lab, ...urls, unattended: true });
    return grader.run(files, { substitutes, signal }).finally(() => grader.dispose());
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
    const failed = own.length > 0 ? await failedStages(createPartialSolution(own, written)) : [];
    const file = shownFiles.findLast((path) => own.includes(path));
    if (file && failed.length === 0) return { file };
    const needed = file ? failed : shownFiles.map((path) => finishingStage(lab, path));
    return { neededStage: left.find((id) => needed.includes(id)) ?? nextStage };
  }

  return async (written, done, left) => {
    const offer = await checkRun(written, done, left);
    if (!offer || "file" in offer) return offer;
    // The cluster still has the last partial solution that passed.
    const stored = await loadPartialSolution(await openRecords(), lab.id);
    const file = shownFiles.findLast((path) => stored?.own.includes(path));
    return file ? { file } : offer;
  };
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
