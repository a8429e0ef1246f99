/**
 * A start that has no release to serve leaves out the labs that the build refuses, so that the rest of
 * the site comes up. An update fails instead, because the published version can go on serving.
 */
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";

/** The reason for each refused lab, by the lab's id. */
export type Refusals = Readonly<Record<string, string>>;

/** A site has this file if it lacks refused labs, and so do the sources from which it is built. */
export const refusalsFile = "refused-labs.json";

export function readRefusals(folder: string | undefined): Refusals {
  const text = folder && readText(path.join(/* turbopackIgnore: true */ folder, refusalsFile));
  return JSON.parse(text || "{}") as Refusals;
}

export function addRefusals(folder: string, added: Refusals): void {
  if (Object.keys(added).length === 0) return;
  const all = { ...readRefusals(folder), ...added };
  writeFileAtomic(path.join(/* turbopackIgnore: true */ folder, refusalsFile), JSON.stringify(all));
}
