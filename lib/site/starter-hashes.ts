import type { LabManifest } from "@/lib/contract/lab";
import { fingerprint } from "@/lib/contract/fingerprint";
import { toUnixLines } from "@/lib/contract/starter-changes";
import released from "./released-starters.json" with { type: "json" };

type Lab = Pick<LabManifest, "id" | "files" | "starter" | "translated">;

/** Fingerprints of the lab's editable starter files, in each language. */
export function currentHashes(lab: Lab): string[] {
  return lab.files
    .flatMap(({ path, readonly }) =>
      readonly ? [] : [lab.starter[path] ?? "", lab.translated.zh[path] ?? lab.starter[path] ?? ""],
    )
    .map((text) => fingerprint(toUnixLines(text)));
}

/**
 * Fingerprints of every text that a student may have been given as an editable file of this lab: in each language, and in each
 * release. The workspace uses them to tell an unedited file from one with the student's own comments.
 */
export function starterHashes(lab: Lab): string[] {
  const earlier = (released as Record<string, string>)[lab.id]?.split(" ") ?? [];
  return [...new Set([...earlier, ...currentHashes(lab)])];
}
