import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import type { SourceFiles } from "@/lib/contract/report";
import { decodeUtf8, NotUtf8Error } from "@/lib/contract/utf8";
import { UsageError } from "./messages";

/** The fields of a lab's manifest that decide which files belong to a submission. */
export interface WantedFiles {
  readonly id: string;
  readonly files: readonly { readonly path: string; readonly readonly?: boolean }[];
  readonly starter: Readonly<Record<string, string>>;
}

/**
 * Collects a submission from directories (the lab's files in it are taken, others are left alone) and files. Read-only
 * files are always the lab's own.
 *
 * @param maxBytes limit of one file
 * @throws UsageError for a file that is missing, too large, unreadable, not UTF-8 or not the lab's
 */
export function readSubmission(
  lab: WantedFiles,
  paths: readonly string[],
  maxBytes: number,
  cwd: string,
): SourceFiles {
  const writable = lab.files.filter((file) => !file.readonly).map((file) => file.path);
  const names = writable.join(", ");
  const found = new Map<string, string>();
  const add = (file: string, location: string): void => {
    const first = found.get(file);
    if (first !== undefined && path.resolve(cwd, first) !== path.resolve(cwd, location))
      throw new UsageError("twice", { file, first, second: location });
    found.set(file, location);
  };

  for (const given of paths) {
    const kind = kindOf(given, cwd);
    if (kind === "directory") {
      const inside = writable.filter(
        (file) => kindOf(path.join(given, file), cwd, true) === "file",
      );
      if (inside.length === 0)
        throw new UsageError("emptyDirectory", { path: given, files: names });
      for (const file of inside) add(file, path.join(given, file));
    } else {
      const posixPath = `/${given.split(path.sep).join("/")}`;
      // The longest match, so that a/queue.ts is not taken for queue.ts where the lab has both.
      const file = writable
        .filter((name) => posixPath.endsWith(`/${name}`))
        .sort((a, b) => b.length - a.length)[0];
      if (file === undefined) throw new UsageError("notPartOfLab", { path: given, files: names });
      add(file, given);
    }
  }

  const submission: Record<string, string> = {};
  for (const { path: file, readonly } of lab.files) {
    const location = found.get(file);
    if (readonly) submission[file] = lab.starter[file] ?? "";
    else if (location === undefined) throw new UsageError("lacking", { file, lab: lab.id });
    else submission[file] = readSource(location, maxBytes, cwd);
  }
  return submission;
}

function kindOf(given: string, cwd: string, optional = false): "file" | "directory" | "none" {
  try {
    return statSync(path.resolve(cwd, given)).isDirectory() ? "directory" : "file";
  } catch (error) {
    if (optional) return "none";
    const reason = (error as NodeJS.ErrnoException).code ?? "?";
    throw reason === "ENOENT" || reason === "ENOTDIR"
      ? new UsageError("missing", { path: given })
      : new UsageError("unreadable", { path: given, reason });
  }
}

function readSource(given: string, maxBytes: number, cwd: string): string {
  const file = path.resolve(cwd, given);
  const kilobytes = (bytes: number): number => Math.ceil(bytes / 1024);
  try {
    // The size is checked before reading, because the path may name a huge file or an endless
    // device.
    const stat = statSync(file);
    if (!stat.isFile())
      throw new UsageError("unreadable", { path: given, reason: "not a regular file" });
    if (stat.size > maxBytes) {
      throw new UsageError("tooLarge", {
        path: given,
        size: kilobytes(stat.size),
        limit: kilobytes(maxBytes),
      });
    }
    return decodeUtf8(readFileSync(file), given);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    if (error instanceof NotUtf8Error)
      throw new UsageError("notUtf8", { path: given, line: error.line });
    throw new UsageError("unreadable", {
      path: given,
      reason: (error as NodeJS.ErrnoException).code ?? String(error),
    });
  }
}
