/** Before release 1.1, a browser's draft named the revision that it built on, and had no lineage. */
import { sameFiles } from "@/lib/contract/report";
import { newWriter } from "../device";
import { extendLineage, listEdits, stampEdit, type Version } from "../draft-version";
import type { AccountVersion } from "../drafts-in-account";

/** Gives such a version a lineage, by comparing its revision with the account's. */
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
