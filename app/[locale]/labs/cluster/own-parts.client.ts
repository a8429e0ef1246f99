import { packMix } from "@/cluster/ui/store/mix-files";
import type { CodeOrigin, OwnParts } from "@/cluster/ui/store/services";
import { filesAfterMilestone, type LabWithMilestone } from "@/lib/contract/mix";
import type { SourceFiles } from "@/lib/contract/report";
import type { CompiledFor, CompileResult } from "@/lib/grader/compile";
import type { OwnedProgress } from "@/lib/progress/client";
import { currentReader, knownProgress } from "@/lib/progress/client/reader";
import { loadMix } from "@/lib/progress/client/runs";
import { openWorker } from "./open-worker.client";
import { loadDraft, passingFiles } from "./passing-files.client";
import type { ClusterUrls } from "./services.client";

type PartLab = CompiledFor & LabWithMilestone;

interface Options extends Pick<CompiledFor, "rounds"> {
  /** Whether the finished files of a lab that has not been passed count too. */
  readonly runsMixes: boolean;
}

/** A student's code for one part. Without `files`, it could not be found. */
interface FoundCode {
  readonly files: SourceFiles | undefined;
  /** In a mix, the paths of the finished files. */
  readonly own?: readonly string[];
  readonly origin: CodeOrigin;
}

/** Finds and compiles the reader's code for each of these labs. */
export async function ownParts(
  urls: ClusterUrls,
  labs: readonly string[],
  { runsMixes, rounds }: Options,
): Promise<OwnParts> {
  const progress = await knownProgress().catch(() => null);
  const { passed, verified, stages } = currentReader();
  const whole = labs.filter((lab) => passed.includes(lab) || verified.includes(lab));
  const isBegun = (lab: string): boolean => stages.some((stage) => stage.startsWith(`${lab}/`));
  const wanted = labs.filter((lab) => whole.includes(lab) || (runsMixes && isBegun(lab)));
  const own: Record<string, CompileResult["modules"]> = {};
  const sources: Record<string, SourceFiles> = {};
  const origins: Record<string, CodeOrigin> = {};
  const withoutCode = new Set<string>();
  if (progress && wanted.length > 0) {
    const compiler = openWorker(urls.frame, urls.compiler);
    const known = fetch(`${urls.assets}/labs.json`).then(
      (response) => response.json() as Promise<Record<string, PartLab>>,
    );
    await Promise.allSettled(
      wanted.map(async (id) => {
        const lab = (await known)[id];
        if (!lab) return;
        const found: FoundCode | undefined = whole.includes(id)
          ? await passingFiles(progress, id)
          : await findMix(progress, id, lab, urls.assets);
        if (!found) withoutCode.add(id);
        if (!found?.files) return;
        const { files, own: finished, origin } = found;
        const result = await compiler.call<CompileResult>({ lab: { ...lab, rounds }, files });
        if (typeof result === "string" || !result.ok) return;
        own[id] = result.modules.filter(({ path }) =>
          finished ? finished.includes(path) : !(path in lab.starter),
        );
        const texts = own[id].map(({ path }) => [path, files[path] ?? ""] as const);
        sources[id] = finished ? packMix({ own: finished, files }) : Object.fromEntries(texts);
        origins[id] = origin;
      }),
    );
    compiler.close();
  }
  const unavailable = wanted.filter((lab) => !(lab in own) && !withoutCode.has(lab));
  return { own, files: sources, unavailable, origins };
}

/**
 * A tested mix stays in one browser, and lasts for one release. Without one, a student who has
 * reached the lab's milestone gets the finished files of their draft.
 */
async function findMix(
  progress: OwnedProgress,
  id: string,
  lab: PartLab,
  assets: string,
): Promise<FoundCode | undefined> {
  const mix = await loadMix(progress, id).catch(() => undefined);
  if (mix?.assets === assets) return { files: mix.files, own: mix.own, origin: "mix" };
  const own = filesAfterMilestone(id, lab, currentReader().stages);
  if (own.length > 0) return { files: await loadDraft(id), own, origin: "draft" };
  return mix && { files: undefined, origin: "mix" };
}
