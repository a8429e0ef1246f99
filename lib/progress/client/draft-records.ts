/** Converts versions to and from the browser's records, which earlier releases also use. */
import { stampEdit, type Version } from "./draft-version";
import type { Stores } from "./storage";

/** The fields that the database and the unload buffer have in common. */
export type VersionRecord = Omit<Stores["drafts"], "lab" | "base" | "synced">;

export function encodeVersion(version: Version): VersionRecord {
  const { files, starter, lineage, savedAt, baseRevision } = version;
  return { files, starter, lineage, savedAt, baseRevision, isStamped: true };
}

export function decodeVersion(
  record: VersionRecord & Partial<Stores["drafts"]>,
  device: string,
): Version {
  const { files, starter, savedAt, lineage = {}, writer = device } = record;
  const baseRevision = record.lineage ? record.baseRevision : record.base;
  const version = { files, starter, savedAt, lineage, baseRevision };
  if (record.isStamped || record.synced) return version;
  // Before 1.2, an unsent edit had no stamp. Every tab derives the same one here.
  const [name] = writer.split("~");
  return stampEdit(version, `${name}.unsent`);
}
