import type { SourceServices } from "@/cluster/ui/source/services";
import type { SourceFiles } from "@/lib/contract/report";
import type { CompiledFor, CompileResult } from "@/lib/grader/compile";
import type { Locale } from "@/lib/i18n/locales";
import { openCompiler } from "./open-worker.client";
import { fetchEntries } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

export function createPartCompiler(
  urls: ClusterUrls,
  locale: Locale,
): Pick<SourceServices, "compile"> {
  let labs: Promise<Record<string, CompiledFor>> | undefined;
  let compiler: ReturnType<typeof openCompiler> | undefined;
  let compiling = 0;
  /** A resumed attempt compiles many parts at once, so they share one worker. */
  async function compile(id: string, files: SourceFiles) {
    compiling++;
    try {
      const lab = (await (labs ??= fetchEntries<CompiledFor>(urls, "labs.json")))[id];
      if (!lab) throw new Error(`labs.json has no "${id}"`);
      compiler ??= openCompiler(urls);
      return { lab, result: await compiler.call<CompileResult>({ lab, files }) };
    } finally {
      if (--compiling === 0) {
        compiler?.close();
        compiler = labs = undefined;
      }
    }
  }
  return {
    async compile(id, files) {
      const { lab, result } = await compile(id, files);
      if (typeof result === "string") throw new Error(`The compiler is ${result}`);
      if (result.ok) {
        return {
          modules: result.modules.filter(({ path }) => !(path in lab.starter)),
          habits: result.habits.flatMap(({ habit }) => (habit.kind === "suspected" ? [] : [habit])),
        };
      }
      const { explanation, message = "", at, habits } = result.stop;
      return { message: explanation?.[locale] ?? message, at, habits };
    },
  };
}
