/** Compiles a student's drafts as they are now, whatever their tests say. */
import type { DraftError, Drafts } from "@/cluster/ui/finale/services";
import { listOwnFiles, packPartialSolution } from "@/cluster/ui/store/partial-solution-files";
import type { Compiled } from "@/cluster/ui/store/services";
import { listWritten } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import type { StagedLab } from "@/lib/contract/stage-code";
import type { CompiledFor, CompileResult } from "@/lib/grader/compile";
import { withGivenLines } from "@/lib/grader/given-lines";
import { fetchStarter } from "../draft-files.client";
import { openCompiler } from "../open-worker.client";
import { fetchEntries } from "../part-source.client";
import { loadDraft } from "../passing-files.client";
import type { ClusterUrls } from "../services.client";

/**
 * Leaves out a lab whose draft would change nothing. The reference stands in for a file that still has a stub.
 * @param finished by lab, the files that run otherwise
 */
export async function compileDrafts(
  urls: ClusterUrls,
  ids: readonly string[],
  finished: Compiled["files"],
): Promise<Drafts> {
  const labs = await fetchEntries<CompiledFor & StagedLab>(urls, "labs.json");
  const own: Record<string, CompileResult["modules"]> = {};
  const sources: Record<string, SourceFiles> = {};
  const errors: DraftError[] = [];
  const compiler = openCompiler(urls);

  async function compileDraft(id: string, lab: CompiledFor & StagedLab): Promise<void> {
    const [draft = {}, starter] = await Promise.all([loadDraft(id), fetchStarter(urls, id)]);
    const written = listWritten({ ...lab, starter }, draft);
    const isNew = (path: string): boolean =>
      !listOwnFiles(finished[id]).includes(path) || draft[path] !== finished[id]![path];
    if (!written.some(isNew)) return;
    const files = {
      ...starter,
      ...Object.fromEntries(written.map((path) => [path, draft[path]!])),
    };
    const options = { ...lab, rounds: 0, skipsLanguageHints: true };
    const result = await compiler.call<CompileResult>({ lab: options, files });
    if (typeof result === "string") throw new Error(`The compiler is ${result}.`);
    if (!result.ok) {
      const { at, explanation, message = "" } = result.stop;
      errors.push({ lab: id, at, message: explanation ?? { en: message, zh: message } });
      return;
    }
    const modules = result.modules.filter(({ path }) => written.includes(path));
    own[id] = withGivenLines(modules, starter, files);
    sources[id] = packPartialSolution({ own: written, files });
  }

  try {
    await Promise.all(ids.flatMap((id) => (labs[id] ? compileDraft(id, labs[id]) : [])));
  } finally {
    compiler.close();
  }
  return { own, files: sources, errors };
}
