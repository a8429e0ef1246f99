import { packPartialSolution } from "@/cluster/ui/store/partial-solution-files";
import type { CodeOrigin, OwnParts } from "@/cluster/ui/store/services";
import { evidenceOf } from "@/lib/contract/evidence";
import {
  filesAfterMilestone,
  finishedFiles,
  listEditable,
  listWritten,
  type LabWithMilestone,
  type PartialSolution,
  type Rejection,
} from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { listVisiblyPassedStages } from "@/lib/contract/report-stages";
import { areAllFinished, computeLabStatus } from "@/lib/contract/stage-status";
import type { CompiledFor, CompileResult } from "@/lib/grader/compile";
import { withGivenLines } from "@/lib/grader/given-lines";
import type { OwnedProgress } from "@/lib/progress/client";
import { currentReader, knownProgress } from "@/lib/progress/client/reader";
import { loadPartialSolution, loadRejection } from "@/lib/progress/client/runs";
import { fetchStarter } from "./draft-files.client";
import type { TrackStages } from "./ending-stages";
import { openCompiler } from "./open-worker.client";
import {
  findFurthestSubmission,
  loadDraft,
  loadLastRun,
  passingFiles,
} from "./passing-files.client";
import type { ClusterUrls } from "./services.client";

type PartLab = CompiledFor & LabWithMilestone;

export interface PartOptions extends Pick<CompiledFor, "rounds"> {
  /** Whether the finished files of a lab that has not been passed count too. */
  readonly runsPartialSolutions: boolean;
  /** Like a milestone, these stages let files run without a tested partial solution. */
  readonly trackStages?: TrackStages;
}

/** A student's code for one part. Without `files`, it could not be found. */
interface FoundCode {
  readonly files: SourceFiles | undefined;
  /** In a partial solution, the paths of the finished files. */
  readonly own?: readonly string[] | undefined;
  readonly origin: CodeOrigin;
}

/** Finds and compiles the reader's code for each of these labs. */
export async function ownParts(
  urls: ClusterUrls,
  labs: readonly string[],
  { runsPartialSolutions, rounds, trackStages }: PartOptions,
): Promise<OwnParts> {
  const progress = await knownProgress().catch(() => null);
  const { evidence } = currentReader();
  const startedLabs = labs.filter((lab) => evidenceOf(evidence, lab).length > 0);
  const ownModules: Record<string, CompileResult["modules"]> = {};
  const sources: Record<string, SourceFiles> = {};
  const origins: Record<string, CodeOrigin> = {};
  const rejections: Record<string, Rejection | undefined> = {};
  const withoutCode = new Set<string>();
  if (progress && startedLabs.length > 0) {
    const compiler = openCompiler(urls);
    const labsById = fetch(`${urls.assets}/labs.json`).then(
      (response) => response.json() as Promise<Record<string, PartLab>>,
    );
    await Promise.allSettled(
      startedLabs.map(async (id) => {
        const lab = (await labsById)[id];
        if (!lab) return;
        const status = computeLabStatus({ id, stages: lab.groups }, evidence);
        const { done } = status;
        const search = { progress, id, lab, urls, done, onTracks: trackStages?.[id] ?? [] };
        let versions: FoundCode[] = [];
        if (areAllFinished(status)) versions = await findWhole(search);
        else if (runsPartialSolutions) versions = await findPartialSolutions(search);
        rejections[id] = await loadRejection(progress, id).catch(() => undefined);
        if (versions.length === 0) withoutCode.add(id);
        for (const { files, own: finished, origin } of versions) {
          if (!files) continue;
          const result = await compiler.call<CompileResult>({ lab: { ...lab, rounds }, files });
          if (typeof result === "string" || !result.ok) continue;
          const modules = result.modules.filter(({ path }) =>
            finished ? finished.includes(path) : !(path in lab.starter),
          );
          // Only a finale counts loop iterations, and only it blames lines.
          ownModules[id] =
            rounds === undefined
              ? modules
              : withGivenLines(modules, await fetchStarter(urls, id), files);
          const texts = modules.map(({ path }) => [path, files[path] ?? ""] as const);
          sources[id] = finished
            ? packPartialSolution({ own: finished, files })
            : Object.fromEntries(texts);
          origins[id] = origin;
          return;
        }
      }),
    );
    compiler.close();
  }
  const unavailable = startedLabs.filter((lab) => !(lab in ownModules) && !withoutCode.has(lab));
  return { own: ownModules, files: sources, unavailable, origins, rejections };
}

interface Search {
  readonly progress: OwnedProgress;
  readonly id: string;
  readonly lab: PartLab;
  readonly urls: ClusterUrls;
  /** The ids of the student's finished stages. */
  readonly done: readonly string[];
  readonly onTracks: TrackStages[string];
}

/** Returns the finished files, or none before the student has done the milestone or a track's stages. */
function listFinished({ lab, onTracks }: Search, done: readonly string[]): string[] {
  const isTrackDone = onTracks.some((stages) => stages.every((stage) => done.includes(stage)));
  return isTrackDone ? finishedFiles(lab, done) : filesAfterMilestone(lab, done);
}

/** The student may have reset a file since they passed the lab, so a draft runs only if it is complete. */
async function findWhole({ progress, id, lab, urls }: Search): Promise<FoundCode[]> {
  const found = await passingFiles(progress, id);
  if (found.origin !== "draft" || !found.files) return [found];
  const written = listWritten({ ...lab, starter: await fetchStarter(urls, id) }, found.files);
  const isComplete = listEditable(lab).every((path) => written.includes(path));
  return [isComplete ? found : { files: undefined, origin: "draft" }];
}

/**
 * Returns the partial solutions to try, the one with the most finished files first. A tested partial solution stays in one
 * browser, lasts for one release, and may lack the latest finished files. From the lab's milestone
 * on, the last run or a submission has those. The draft comes last, because no test has checked it.
 */
async function findPartialSolutions(search: Search): Promise<FoundCode[]> {
  const { progress, id, urls, done } = search;
  const stored = await loadPartialSolution(progress, id).catch(() => undefined);
  const partial = stored?.assets === urls.assets ? stored : undefined;
  const tested: FoundCode = { files: partial?.files, own: partial?.own, origin: "mix" };
  const isInPartialSolution = (path: string): boolean => partial?.own.includes(path) ?? false;
  const finished = listFinished(search, done);
  if (finished.every(isInPartialSolution)) return stored ? [tested] : [];
  const searches = await Promise.allSettled([
    mixLastRun(search),
    mixSubmission(search),
    mixDraft(search, finished),
  ]);
  const found = searches.flatMap((each) => (each.status === "fulfilled" && each.value) || []);
  const larger = found.filter(({ own }) => !own.every(isInPartialSolution));
  return [...larger.toSorted((a, b) => b.own.length - a.own.length), tested];
}

type FoundPartialSolution = FoundCode & Pick<PartialSolution, "own">;

async function mixLastRun(search: Search): Promise<FoundPartialSolution | undefined> {
  const run = await loadLastRun(search.progress, search.id);
  if (!run) return undefined;
  const finished = listFinished(search, listVisiblyPassedStages(run.report));
  return { ...(await mixFiles(search, run.files, finished)), origin: "run" };
}

/** A student who works in their own editor has no draft. */
async function mixSubmission(search: Search): Promise<FoundPartialSolution | undefined> {
  const { progress, id, lab } = search;
  if (progress.owner === null) return undefined;
  const submission = await findFurthestSubmission(id, lab.groups);
  if (!submission) return undefined;
  const finished = listFinished(search, submission.status.done);
  return { ...(await mixFiles(search, submission.files, finished)), origin: "submission" };
}

async function mixDraft(
  search: Search,
  finished: readonly string[],
): Promise<FoundPartialSolution> {
  const draft = (await loadDraft(search.id)) ?? {};
  return { ...(await mixFiles(search, draft, finished)), origin: "draft" };
}

/** Takes the finished files, unless they were reset, and the starter of the others. */
async function mixFiles(
  { id, lab, urls }: Search,
  code: SourceFiles,
  finished: readonly string[],
): Promise<Pick<PartialSolution, "files" | "own">> {
  const starter = await fetchStarter(urls, id);
  const written = listWritten({ ...lab, starter }, code);
  const own = finished.filter((path) => written.includes(path));
  const textOf = (path: string): string => (own.includes(path) ? code : starter)[path] ?? "";
  const files = Object.fromEntries(listEditable(lab).map((path) => [path, textOf(path)]));
  return { files, own };
}
