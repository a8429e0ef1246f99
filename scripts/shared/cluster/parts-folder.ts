import { existsSync } from "node:fs";
import path from "node:path";
import type { Replacements } from "@/cluster/live/linker/link";
import { listEditable, listWritten } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { sameCode, stubsOf, type StagedLab } from "@/lib/contract/stage-code";
import { compile } from "@/lib/grader/compile";
import { limits } from "@/lib/grader/compile/limits";
import type { Locale } from "@/lib/i18n/locales";
import { readSubmission } from "../grading/files";
import { UsageError, wordsOf } from "../grading/messages";
import { builtLabs, readStarter } from "./built";

/**
 * Until the student has begun every file, the reference stands in for those that still have a stub.
 * After that, a stub may just be a helper that their design does not call.
 */
function listRunnable(lab: StagedLab, files: SourceFiles): string[] {
  const hasUntouchedFile = stubsOf(lab).some(({ file }) =>
    sameCode(files[file], lab.starter[file]),
  );
  return hasUntouchedFile ? listWritten(lab, files) : listEditable(lab);
}

/** The folder may also be one lab's own. */
export const locatePart = (folder: string, lab: string): string =>
  path.basename(folder) === lab ? folder : path.join(folder, lab);

/** A student's files on disk: one folder per lab, named after it. */
export class PartsFolder {
  readonly replacements: Record<string, Replacements[string]> = {};
  readonly #labs = builtLabs();
  readonly #folder: string;
  readonly #locale: Locale;
  /** Each lab's files as they were last read, or the reason they couldn't be. */
  readonly #seen = new Map<string, string>();
  readonly #folderOf: (lab: string) => string | undefined;

  /** @param folderOf returns a lab's folder, or undefined to ignore that lab */
  constructor(
    folder: string,
    locale: Locale,
    folderOf = (lab: string): string | undefined => locatePart(folder, lab),
  ) {
    this.#folderOf = folderOf;
    this.#folder = folder;
    this.#locale = locale;
  }

  /** Reads the files again. A lab with a problem keeps its last good version, and each problem is reported once. */
  refresh(): { changed: string[]; problems: string[] } {
    const changed: string[] = [];
    const problems: string[] = [];
    for (const [id, lab] of Object.entries(this.#labs)) {
      const folder = this.#folderOf(id);
      if (folder === undefined || !existsSync(folder)) {
        if (this.#seen.delete(id)) changed.push(id);
        delete this.replacements[id];
        continue;
      }
      try {
        const files = readSubmission({ ...lab, id }, [folder], limits.fileBytes, this.#folder);
        if (!this.#isNew(id, JSON.stringify(files))) continue;
        const result = compile(files, lab);
        if (result.ok) {
          const own = listRunnable({ ...lab, starter: readStarter(id) }, files);
          if (own.length === 0) delete this.replacements[id];
          else this.replacements[id] = result.modules.filter((module) => own.includes(module.path));
          changed.push(id);
        } else {
          const { at, explanation, message } = result.stop;
          problems.push(
            `${at ? `${path.join(folder, at.file)}:${at.line}` : folder}: ${explanation?.[this.#locale] ?? message}`,
          );
        }
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        const problem = error.inWords(wordsOf(this.#locale));
        if (this.#isNew(id, problem)) problems.push(problem);
      }
    }
    return { changed, problems };
  }

  /** Names the labs that have replacements, and the files of those that have only some. */
  describe(): string {
    const names = Object.entries(this.replacements).map(([lab, modules]) => {
      const own = modules.map(({ id }) => `${id}.ts`);
      const isWhole = own.length === listEditable(this.#labs[lab]!).length;
      return isWhole ? lab : `${lab} (${own.join(", ")})`;
    });
    return names.join(", ");
  }

  #isNew(id: string, state: string): boolean {
    const before = this.#seen.get(id);
    this.#seen.set(id, state);
    return state !== before;
  }
}
