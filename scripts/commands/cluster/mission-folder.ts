import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { startingFiles } from "@/cluster/missions/starting-files";
import { messageOf } from "@/lib/contract/message-of";
import type { Variant } from "@/lib/contract/mission-variant";
import { decodeFile } from "@/lib/i18n/decode";
import type { Locale } from "@/lib/i18n/locales";
import { typedPath } from "../../shared/typed-path";
import { clusterMessages } from "./messages";

/** A mission's files on the student's disk. Each variant has its own folder, because the seed changes their text. */
export class MissionFolder {
  readonly path: string;
  readonly names: readonly string[];
  /** The files that an earlier attempt has edited. They are left as they are. */
  readonly kept: readonly string[];
  /** The texts that the cluster's own terminal has been given. */
  readonly #known: Record<string, string>;

  constructor(variant: Variant, locale: Locale) {
    this.path = typedPath(`${variant.id}-${variant.seed}`);
    this.#known = { ...startingFiles(variant) };
    this.names = Object.keys(this.#known);
    try {
      for (const [name, text] of Object.entries(this.#known)) {
        const file = path.join(this.path, name);
        mkdirSync(path.dirname(file), { recursive: true });
        if (!existsSync(file)) writeFileSync(file, text, { flag: "wx" });
      }
    } catch (cause) {
      throw new Error(clusterMessages[locale].mission.unwritable(messageOf(cause)), { cause });
    }
    this.kept = Object.keys(this.#edits());
  }

  /** Returns the files that have changed on the disk since the last call. */
  takeEdits(): Record<string, string> {
    const edits = this.#edits();
    Object.assign(this.#known, edits);
    return edits;
  }

  #edits(): Record<string, string> {
    return Object.fromEntries(
      this.names.flatMap((name) => {
        try {
          const text = decodeFile(readFileSync(path.join(this.path, name)))?.text;
          return text === undefined || text === this.#known[name] ? [] : [[name, text]];
        } catch {
          // The student has deleted the file, or an editor is replacing it.
          return [];
        }
      }),
    );
  }
}
