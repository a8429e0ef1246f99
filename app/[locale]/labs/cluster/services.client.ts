import {
  budgetFor,
  type ClusterServices,
  type CodeOrigin,
  type OwnParts,
  type Verification,
} from "@/cluster/ui/store/services";
import { packMix } from "@/cluster/ui/store/mix-files";
import { capstone } from "@/cluster/ui/common/words";
import { missionLab } from "@/lib/contract/mission";
import type { Mix } from "@/lib/contract/mix";
import type { SourceFiles } from "@/lib/contract/report";
import type { SandboxUrls } from "@/lib/grader/browser/assets.server";
import { fetchText, Sandbox } from "@/lib/grader/browser/client";
import type { CompiledFor, CompileResult } from "@/lib/grader/compile";
import {
  currentReader,
  knownProgress,
  noteReader,
  readerProgress,
} from "@/lib/progress/client/reader";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { loadMix } from "@/lib/progress/client/runs";
import { labSubmissions } from "@/lib/progress/client/submissions";
import { passingFiles } from "./passing-files.client";

export interface ClusterUrls extends SandboxUrls {
  /** The folder with the cluster's worker and data. */
  readonly assets: string;
  /** The titles of the lessons that `why` links to, by id. A course of one's own may lack some. */
  readonly lessons: Readonly<Record<string, string>>;
}

/** A worker in a sandbox frame of its own, which lives until it is closed. */
export function openWorker(url: string, script: string, setup?: string) {
  const closing = new AbortController();
  const { signal } = closing;
  const sandbox = new Sandbox(async () => {
    const [source, data] = await Promise.all([
      fetchText(script, signal),
      setup && fetchText(setup, signal),
    ]);
    return { url, source, setup: data, fresh: false, patienceMs: 60_000 };
  });
  return {
    /** @param budget a multiple of the usual processor budget */
    async call<T>(data: unknown, budget = 1): Promise<T | "late" | "broken"> {
      const outcome = await sandbox
        .call(data, { pieces: 600 * budget, longestMs: 600_000, signal })
        .catch(() => undefined);
      return outcome?.type === "result"
        ? (outcome.result as T)
        : outcome?.type === "late"
          ? "late"
          : "broken";
    },
    close() {
      closing.abort();
      sandbox.close();
    },
  };
}

async function ownParts(
  urls: ClusterUrls,
  labs: readonly string[],
  runsMixes: boolean,
): Promise<OwnParts> {
  const progress = await knownProgress().catch(() => null);
  const { passed, verified } = currentReader();
  const whole = labs.filter((lab) => passed.includes(lab) || verified.includes(lab));
  const mixes = new Map<string, Mix>();
  if (progress && runsMixes)
    for (const lab of labs.filter((id) => !whole.includes(id))) {
      const mix = await loadMix(progress, lab).catch(() => undefined);
      if (mix) mixes.set(lab, mix);
    }
  const wanted = [...whole, ...mixes.keys()];
  const own: Record<string, CompileResult["modules"]> = {};
  const sources: Record<string, SourceFiles> = {};
  const origins: Record<string, CodeOrigin> = {};
  if (progress && wanted.length > 0) {
    const compiler = openWorker(urls.frame, urls.compiler);
    const known = fetch(`${urls.assets}/labs.json`).then(
      (response) => response.json() as Promise<Record<string, CompiledFor>>,
    );
    await Promise.allSettled(
      wanted.map(async (id) => {
        const mix = mixes.get(id);
        // This mix was tested with the references of another release.
        if (mix && mix.assets !== urls.assets) return;
        const [{ [id]: lab }, { files, origin }] = await Promise.all([
          known,
          mix ? { files: mix.files, origin: "mix" as const } : passingFiles(progress, id),
        ]);
        if (!lab || !files) return;
        const result = await compiler.call<CompileResult>({ lab, files });
        if (typeof result === "string" || !result.ok) return;
        own[id] = result.modules.filter(({ path }) =>
          mix ? mix.own.includes(path) : !(path in lab.starter),
        );
        const texts = own[id].map(({ path }) => [path, files[path] ?? ""] as const);
        sources[id] = mix ? packMix(mix) : Object.fromEntries(texts);
        origins[id] = origin;
      }),
    );
    compiler.close();
  }
  const unavailable = wanted.filter((lab) => !(lab in own));
  return { own, files: sources, unavailable, origins };
}

async function verify(id: string, files: SourceFiles, report: (news: Verification) => void) {
  const lab = missionLab(id);
  const hear = (news: Verification) => {
    if (news.state === "graded" && news.report.verdict === "passed")
      noteReader({ verified: [...new Set([...currentReader().verified, lab])] });
    report(news);
  };
  const submissions = labSubmissions({ lab, labVersion: "", seed: 1 });
  const answer = await submissions.submit(files);
  hear(answer);
  if (answer.state === "queued" || answer.state === "running") submissions.watch(answer.id, hear);
}

/** @param runsMixes false in a mission, because the server replays it with whole labs only */
export function createServices(urls: ClusterUrls, { runsMixes = false } = {}): ClusterServices {
  return {
    openSandbox() {
      const worker = openWorker(urls.frame, `${urls.assets}/worker.js`, `${urls.assets}/kit.json`);
      return { ...worker, call: (request) => worker.call(request, budgetFor(request)) };
    },
    items: pageItems,
    ownParts: (labs) => ownParts(urls, labs, runsMixes),
    missionPassed: (id) =>
      void readerProgress().then((progress) => progress.markStagesDone(capstone.lab, [id])),
    isGuest: () => currentReader().viewer === null,
    isVerified: (id) => currentReader().verified.includes(missionLab(id)),
    verify: (...args) => void verify(...args),
  };
}
