import { compiledReference, type Kit } from "@/cluster/ui/showcase/compiled-reference";
import {
  finishedFiles,
  finishingStage,
  type DemonstrationOffer,
  type Mix,
} from "@/lib/contract/mix";
import type { Report, SourceFiles } from "@/lib/contract/report";
import {
  createBrowserGrader,
  fetchText,
  type BrowserGraderOptions,
} from "@/lib/grader/browser/client";
import type { CompiledModule } from "@/lib/grader/compile";
import { openRecords } from "@/lib/progress/client/reader-records";
import { keepMix, loadMix } from "@/lib/progress/client/runs";
import type { InCluster, WorkspaceLab, WorkspaceServices } from "@/lib/ui/workspace/types";

type GraderUrls = Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;

/** Tests a student's finished files together with the reference, and stores a mix that passes for the cluster's page. */
export function createOfferFinder(
  lab: WorkspaceLab,
  urls: GraderUrls,
  { assets, shownFiles }: InCluster,
): NonNullable<WorkspaceServices["findOffer"]> {
  const editable = lab.files.flatMap(({ path, readonly }) => (readonly ? [] : [path]));
  /** Most runs change only unfinished files, so they repeat the latest mix. */
  let latest: { key: string; abort: AbortController; failed: Promise<string[]> } | undefined;

  /** The ids of the stages that the mix fails. */
  function failedStages(mix: Mix): Promise<string[]> {
    const key = keyOf(mix);
    if (latest?.key === key) return latest.failed;
    latest?.abort.abort();
    const abort = new AbortController();
    const failed = testAndKeep(mix, abort.signal);
    latest = { key, abort, failed };
    failed.catch(() => {
      if (latest?.failed === failed) latest = undefined;
    });
    return failed;
  }

  async function testAndKeep(mix: Mix, signal: AbortSignal): Promise<string[]> {
    const progress = await openRecords();
    const stored = await loadMix(progress, lab.id);
    if (stored && keyOf(stored) === keyOf(mix)) return [];
    const report = await runTests(mix, signal);
    signal.throwIfAborted();
    if (report.verdict === "error")
      throw new Error(`The tests could not run: ${report.stop?.code}`);
    if (report.verdict === "passed") {
      await keepMix(progress, lab.id, mix);
      return [];
    }
    const failed = report.tests.flatMap(({ group, status }) =>
      status === "failed" ? [group] : [],
    );
    // A mix that does not load fails no single test.
    return failed.length > 0 ? failed : lab.groups.map(({ id }) => id);
  }

  /** The mix has a sandbox of its own, and the student never sees its report, which could describe the reference. */
  async function runTests({ own, files }: Mix, signal: AbortSignal): Promise<Report> {
    const kit = JSON.parse(await fetchText(`${assets}/kit.json`, signal)) as Kit;
    const substitutes = editable
      .filter((path) => !own.includes(path))
      .map((path) => referenceModule(kit, lab.id, path));
    const grader = createBrowserGrader({ lab, ...urls, unattended: true });
    return grader.run(files, { substitutes, signal }).finally(() => grader.dispose());
  }

  function mixOf(own: readonly string[], written: SourceFiles): Mix {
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
    // With no file of the reference, the mix is the run that has just failed.
    if (own.length === editable.length) return { neededStage: nextStage };
    const failed = own.length > 0 ? await failedStages(mixOf(own, written)) : [];
    const file = shownFiles.findLast((path) => own.includes(path));
    if (file && failed.length === 0) return { file };
    const needed = file ? failed : shownFiles.map((path) => finishingStage(lab, path));
    return { neededStage: left.find((id) => needed.includes(id)) ?? nextStage };
  }

  return async (written, done, left) => {
    const offer = await checkRun(written, done, left);
    if (!offer || "file" in offer) return offer;
    // The cluster still has the last mix that passed.
    const stored = await loadMix(await openRecords(), lab.id);
    const file = shownFiles.findLast((path) => stored?.own.includes(path));
    return file ? { file } : offer;
  };
}

/** A file of the cluster's reference, in the form that the grader runs. */
function referenceModule(kit: Kit, lab: string, path: string): CompiledModule {
  const id = path.replace(/\.ts$/, "");
  const { code, specifiers } = compiledReference(kit, lab, id);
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
function keyOf({ own, files, labVersion, assets }: Mix): string {
  return JSON.stringify([labVersion, assets, own.map((path) => [path, files[path]])]);
}
