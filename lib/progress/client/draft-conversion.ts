/**
 * Converts the drafts that browsers stored before release 1.2. An unsent edit had no stamp then,
 * and before 1.1 a draft named the revision that it built on instead of a lineage.
 */
import { sameFiles } from "@/lib/contract/report";
import type { Lineage } from "../lineage";
import { newWriter } from "./device";
import { extendLineage, listEdits, stampEdit, type Version } from "./draft-version";
import type { AccountVersion } from "./drafts-in-account";

/** A draft of any release, from the database or from an unload buffer. */
export interface AnyDraftRecord extends Omit<Version, "lineage"> {
  readonly lineage?: Lineage | undefined;
  readonly base?: number | undefined;
  readonly synced?: boolean;
  readonly writer?: string | undefined;
  /** The lineage includes the text's own edit. */
  readonly isStamped?: true;
}

export function convertDraftRecord(record: AnyDraftRecord, device: string): Version {
  const { files, starter, savedAt, lineage = {}, writer = device } = record;
  const baseRevision = record.lineage ? record.baseRevision : record.base;
  const version = { files, starter, savedAt, lineage, baseRevision };
  if (record.isStamped || record.synced) return version;
  // Every tab derives the same stamp.
  const [name] = writer.split("~");
  return stampEdit(version, `${name}.unsent`);
}

/** Completes the lineage of a version that names a revision, by comparing that with the account's. */
export function convertRevision(
  old: Version,
  account: AccountVersion | undefined,
  device: string,
): Version {
  const { baseRevision, ...version } = old;
  if (baseRevision === undefined) return old;
  const { revision = 0, lineage = {}, files } = account ?? {};
  const isUnsent = listEdits(version).length > 0;
  if (isUnsent) return revision === baseRevision ? extendLineage(version, lineage) : version;
  if (revision > baseRevision || sameFiles(files, version.files)) return version;
  // The account has lost this text in the restore of a backup, so it counts as a new edit.
  return stampEdit(version, newWriter(device));
}
