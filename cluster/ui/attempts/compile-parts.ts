import { labOfRevision } from "@/lib/contract/mission";
import type { SourceFiles } from "@/lib/contract/report";
import { unpackPartialSolution } from "../store/partial-solution-files";
import type { Compiled } from "../store/services";
import type { SourceServices } from "../source/services";

/** Compiles the parts that an attempt has run, from their files as `<lab or revision>/<file>`. Rejects if one can't be compiled. */
export async function compileParts(
  sources: SourceFiles,
  source: Pick<SourceServices, "compile">,
): Promise<Compiled> {
  const files = new Map<string, SourceFiles>();
  for (const [path, text] of Object.entries(sources)) {
    const [name = "", ...rest] = path.split("/");
    files.set(name, { ...files.get(name), [rest.join("/")]: text });
  }
  const own = await Promise.all(
    [...files].map(async ([name, texts]) => {
      const result = await source.compile(labOfRevision(name), unpackPartialSolution(texts));
      if (!("modules" in result)) throw new Error(`${name}: ${result.message}`);
      const modules = result.modules.filter(({ id }) => `${id}.ts` in texts);
      return [name, modules] as const;
    }),
  );
  return { own: Object.fromEntries(own), files: Object.fromEntries(files) };
}
