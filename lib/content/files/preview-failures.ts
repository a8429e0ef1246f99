/** A preview's builders run in processes of their own, and report a failure to its pages through a file. */
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import type { FileCache } from "./file-cache";

/** "course" combines and builds a course of one's own, and "labs" rebuilds a checkout's labs. */
const builders = ["course", "labs"] as const;
type Builder = (typeof builders)[number];

const fileOf = (builder: Builder): string => `build/preview/${builder}-failure`;

/** @param output what the builder printed, or an empty text if it succeeded */
export function recordPreviewFailure(root: string, builder: Builder, output: string): void {
  const file = path.join(/* turbopackIgnore: true */ root, fileOf(builder));
  if ((readText(file) ?? "") !== output) writeFileAtomic(file, output);
}

/** The output of the builders whose last run failed. It is empty if none did. */
export function readPreviewFailures(files: FileCache): string {
  const outputs = builders.map((builder) => files.file(fileOf(builder)).text());
  return outputs.filter(Boolean).join("\n");
}
