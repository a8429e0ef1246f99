import type { SourceFiles } from "@/lib/contract/report";
import type { CatalogLab } from "../model/catalog";

const importOf = (path: string): string => `./${path.replace(/\.ts$/, "")}`;

/**
 * An earlier attempt as the files of today's lab. A file that the attempt lacks is the starter. If
 * exactly one file has gone, and the attempt's stages have exactly one new file, that is a rename.
 * @param stages the stages that the lab had at the time of the attempt
 */
export function carriedOver(
  written: SourceFiles,
  stages: readonly string[],
  lab: Pick<CatalogLab, "files" | "starter">,
): SourceFiles {
  const gone = Object.keys(written).filter((path) => lab.files.every((file) => file.path !== path));
  const added = lab.files.filter(
    ({ path, readonly, stage }) =>
      !readonly && !(path in written) && (!stage || stages.includes(stage)),
  );
  const [from, to] = gone.length === 1 && added.length === 1 ? [gone[0], added[0]?.path] : [];
  const own = (path: string): string | undefined => {
    if (!from || !to) return written[path];
    return written[path === to ? from : path]?.replace(/(?<=from\s*["'])[^"']+/g, (name) =>
      name.replace(/\.[jt]s$/, "") === importOf(from) ? importOf(to) : name,
    );
  };
  return Object.fromEntries(
    lab.files.map(({ path, readonly }) => [
      path,
      (readonly ? undefined : own(path)) ?? lab.starter[path] ?? "",
    ]),
  );
}
