/** Brings the student's code from their account into a lab's folder, and loses none that is there. */
import path from "node:path";
import type { KitLab, LabKit } from "@/lib/content/read/lab-kit";
import type { SourceFiles } from "@/lib/contract/report";
import { filterFiles, isSameText } from "@/lib/contract/starter-changes";
import type { Text } from "@/lib/contract/text";
import type { KeptCopy } from "@/lib/contract/work";
import { writeFileAtomic } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import {
  type AccountSource,
  chooseOwnCode,
  type CodeVersion,
  describeOthers,
  describeVersion,
  isSameCode,
  loadAccountVersions,
  type OwnCode,
} from "@/lib/student-folder/own-code";
import { isUpToDate, updateFile } from "@/lib/student-folder/update-file";
import { compareFile, listTexts, readFolderCode, unedited } from "./code-texts";
import { readDraftBase, writeDraftBase } from "./draft-base";
import { labIn } from "./lab-folder";
import { message } from "./messages";
import { ask, type Login } from "./site";
import { siteCopiesFolder, writeSiteCopies } from "./site-copies";

/** A version by name, the one that a new folder gets, or the one that continues the folder's code. */
export type Choice = AccountSource | "best" | "newer";

export interface CodeUpdate {
  /** Undefined if the account has no such code. */
  readonly code: OwnCode | undefined;
  /** The folder's edited files, before and after. */
  readonly before: SourceFiles;
  readonly after: SourceFiles;
  /** The files that lack edits of that version, and were left as they are. */
  readonly conflicts: readonly string[];
  /** The folder's next base, and the draft that it belongs to. */
  readonly base: SourceFiles;
  readonly draft: CodeVersion | undefined;
}

/** Decides on the folder's new code. Write it at once, before the student can save again. */
export async function planCodeUpdate(
  account: Login | undefined,
  folder: string,
  lab: KitLab,
  choice: Choice,
): Promise<CodeUpdate> {
  const versions = account ? await loadAccountVersions((route) => ask(account, route), lab.id) : [];
  const update = plan(folder, lab, versions, choice, []);
  if (!account || !update.code || listDiffering(update).length === 0) return update;

  // The history is large, so it is asked only whether it has the files that would otherwise stay.
  const { kept } = await ask<{ kept: KeptCopy[] }>(account, `/api/drafts/${lab.id}/kept`);
  const history = kept.map(({ files, savedAt }) => ({ files, at: savedAt }));
  return plan(folder, lab, versions, choice, history);
}

function plan(
  folder: string,
  lab: KitLab,
  versions: readonly CodeVersion[],
  choice: Choice,
  history: readonly Pick<CodeVersion, "files" | "at">[],
): CodeUpdate {
  // The folder's own manifest knows a starter that the instructor has changed since.
  const starterHashes = [lab, labIn(folder)].flatMap((each) => each?.starterHashes ?? []);
  const files = readFolderCode(folder, lab);
  const local = listTexts({ ...lab, starterHashes }, { files, starter: labIn(folder)?.starter });
  const draft = versions.find(({ source }) => source === "draft");
  const knownBase = readDraftBase(folder, draft?.lineage);

  const code = choose(versions, lab, choice, local, knownBase);
  const incoming = listTexts(lab, code);
  const isAsked = choice !== "best" && choice !== "newer";
  const base = code?.source === "draft" ? knownBase : {};
  const superseded = [...versions, ...history].filter(
    ({ at = Infinity }) => isAsked || at <= (code?.at ?? 0),
  );
  const sinceCode =
    isAsked || code?.source === "draft"
      ? []
      : versions.filter(({ source, at = 0 }) => source !== "draft" && at >= (code?.at ?? 0));

  const after = { ...local };
  const nextBase = { ...knownBase };
  const conflicts: string[] = [];
  for (const [file, text] of Object.entries(local)) {
    if (!code || text === incoming[file]) continue;

    const isSuperseded = superseded.some((each) => isSameText(each.files[file], text));
    const isDraft = text === knownBase[file];
    const isReplaced = text === unedited || (isAsked && (isSuperseded || isDraft));
    const texts = compareFile(lab, file, { local, incoming, base });
    const updated = isReplaced ? texts.incoming : updateFile(texts, { isDraft, isSuperseded });
    if (updated === undefined) {
      // The folder has moved on from this submission, or from later code, so nothing here is new.
      const isPast = sinceCode.some((each) => isSameText(each.files[file], knownBase[file]));
      if (!isPast) conflicts.push(file);
    } else if (updated !== text) {
      after[file] = updated === texts.incoming ? incoming[file]! : updated;
      if (code.source === "draft") nextBase[file] = incoming[file]!;
      else delete nextBase[file];
    }
  }

  const inDraft = listTexts(lab, draft);
  for (const file of Object.keys(local)) {
    const texts = compareFile(lab, file, { local: after, incoming: inDraft, base: nextBase });
    if (isUpToDate(texts)) nextBase[file] = inDraft[file]!;
  }

  const isEdited = (_file: string, text: string) => text !== unedited;
  const edited = { before: filterFiles(local, isEdited), after: filterFiles(after, isEdited) };
  return { code, ...edited, conflicts, base: nextBase, draft };
}

function choose(
  versions: readonly CodeVersion[],
  lab: KitLab,
  choice: Choice,
  local: SourceFiles,
  base: SourceFiles,
): OwnCode | undefined {
  if (choice !== "best" && choice !== "newer") return chooseOwnCode(versions, lab, choice);

  const best = chooseOwnCode(versions, lab);
  const isNew = Object.values(local).every((text) => text === unedited);
  if (!best || isNew || choice === "best") return best;

  // A folder that follows the draft gets its edits even after a later submission.
  const followsDraft = Object.keys(local).every((file) => file in base);
  const [newest] = [best, ...best.others].toSorted((a, b) => (b.at ?? 0) - (a.at ?? 0));
  return (
    (followsDraft ? chooseOwnCode(versions, lab, "draft") : undefined) ??
    chooseOwnCode(versions, lab, newest!.source as AccountSource)
  );
}

/** Writes the student's files. Those that they have not edited get today's starter. */
export function writeCode(
  folder: string,
  { manifest: lab, locale }: LabKit,
  update: CodeUpdate,
): void {
  const { code, after, conflicts, base, draft } = update;
  const starter = locale === "zh" ? lab.translated.zh : lab.starter;
  const present = readFolderCode(folder, lab);
  for (const file of Object.keys(listTexts(lab, undefined))) {
    const text = after[file] ?? starter[file] ?? "";
    if (text !== present[file]) writeFileAtomic(path.join(folder, file), text);
  }

  const copies = conflicts.map((file) => [file, code?.files[file] ?? starter[file] ?? ""] as const);
  writeSiteCopies(folder, Object.fromEntries(copies));
  writeDraftBase(folder, base, draft?.lineage);
}

/** Lists the files that are not as in the version that was fetched. */
export function listDiffering({ code, after }: CodeUpdate): string[] {
  const files = Object.keys({ ...after, ...code?.files });
  return files.filter((file) => !isSameText(after[file], code?.files[file]));
}

/** Says what has happened to the student's code, and which other versions the account has. */
export function describeUpdate(lab: string, update: CodeUpdate, locale: Locale): string[] {
  const { code, before, after, conflicts } = update;
  const isNew = Object.keys(before).length === 0;
  if (!code) return [message(isNew ? "fromStarter" : "codeKept")[locale]];

  const version = describeVersion(code, locale);
  const differing = listDiffering(update);
  const changed = Object.keys({ ...before, ...after }).filter(
    (file) => before[file] !== after[file],
  );
  const list = (
    what: "replaced" | "merged" | "ahead" | "conflict",
    files: readonly string[],
  ): Text[] =>
    files.length > 0
      ? [message(what, { version, files: files.join(", "), folder: siteCopiesFolder })]
      : [];
  const sentences =
    isNew || changed.length + differing.length === 0
      ? [message("fromVersion", { version })]
      : [
          ...list(
            "replaced",
            changed.filter((file) => !differing.includes(file)),
          ),
          ...list(
            "merged",
            changed.filter((file) => differing.includes(file)),
          ),
          ...list(
            "ahead",
            differing.filter((file) => ![...changed, ...conflicts].includes(file)),
          ),
          ...list("conflict", conflicts),
        ];
  // Once a folder has code, only a newer version is news, unless it was submitted from here.
  const others = code.others.filter(
    (other) =>
      isNew ||
      ((other.at ?? 0) > (code.at ?? 0) && !isSameCode(other, { ...other, files: before })),
  );
  return [
    ...sentences.map((text) => text[locale]),
    ...describeOthers(lab, { ...code, others }, locale),
  ];
}
