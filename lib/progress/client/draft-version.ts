/** The rule that orders and merges the versions of a draft. lib/progress/README.md has an example. */
import { sameFiles } from "@/lib/contract/report";
import type { DraftText } from "@/lib/contract/work";
import { buildsOn, joinLineages, type Lineage } from "../lineage";
import { deviceOf, isSender } from "./device";

/** A text, and the edits that led to it. A version never changes. */
export interface Version extends DraftText {
  readonly lineage: Lineage;
  /** The time at which the text was written, by this device's clock. */
  readonly savedAt: number;
  /** Records from before 1.1 have no lineage. They name the revision that they build on. */
  readonly baseRevision?: number | undefined;
}

type Edit = readonly [writer: string, stamp: number];

/** The version in a record that has further fields. */
export function versionOf({ files, starter, lineage, savedAt, baseRevision }: Version): Version {
  return { files, starter, lineage, savedAt, baseRevision };
}

/** Lists the last edit of each writer, oldest first. */
export function listEdits({ lineage }: Version): Edit[] {
  const edits = Object.entries(lineage).filter(([writer]) => !isSender(writer));
  return edits.sort(([, a], [, b]) => a - b);
}

/** Returns a version that also counts the edits of `lineage` as its own. */
export function extendLineage(version: Version, lineage: Lineage): Version {
  return { ...version, lineage: joinLineages(version.lineage, lineage) };
}

/** Adds an edit to the lineage. Its stamp is the highest there, even if the clock is behind. */
export function stampEdit(version: Version, writer: string): Version {
  const stamp = Math.max(version.savedAt, ...Object.values(version.lineage)) + 1;
  return extendLineage(version, { [writer]: stamp });
}

function hasEdit({ lineage }: Version, [writer, stamp]: Edit): boolean {
  return (lineage[writer] ?? -1) >= stamp;
}

function hasAllEdits(version: Version, other: Version): boolean {
  const edits = listEdits(other);
  // `buildsOn` assumes that a full lineage once had all older edits. The last one may never have
  // left its browser, so it must really be listed.
  const last = edits.at(-1);
  if (last && !hasEdit(version, last)) return false;
  return buildsOn(version.lineage, Object.fromEntries(edits));
}

export type Order = "same" | "newer" | "older" | "diverged";

/** Says how `a` relates to `b`. Any version is newer than none. */
export function compareVersions(a: Version | undefined, b: Version | undefined): Order {
  if (a === b) return "same";
  if (!a) return "older";
  if (!b) return "newer";
  const containsB = hasAllEdits(a, b);
  const isInB = hasAllEdits(b, a);
  if (containsB && isInB) return sameFiles(a.files, b.files) ? "same" : "diverged";
  if (containsB) return "newer";
  return isInB ? "older" : "diverged";
}

/** Returns the version that contains both, or undefined if they conflict. */
export function mergeVersions(own: Version | undefined, other: Version): Version | undefined {
  if (!own) return other;
  const order = compareVersions(own, other);
  if (order === "diverged" && !sameFiles(own.files, other.files)) return undefined;
  const [winner, loser] = order === "older" ? [other, own] : [own, other];
  const starter = winner.starter ?? loser.starter;
  return extendLineage({ ...winner, starter }, loser.lineage);
}

function listEditsOn(device: string, version: Version): Edit[] {
  return listEdits(version).filter(([writer]) => deviceOf(writer) === device);
}

/** Decides a conflict between two tabs: the later edit wins. Both tabs get the same result. */
export function rankTabs(
  a: Version,
  b: Version,
  device: string,
): [winner: Version, loser: Version] {
  // A tab that only received another device's text has made no edit. The account keeps that text.
  const isEditedA = listEditsOn(device, a).some((edit) => !hasEdit(b, edit));
  const isEditedB = listEditsOn(device, b).some((edit) => !hasEdit(a, edit));
  const comparison =
    Number(isEditedA) - Number(isEditedB) ||
    a.savedAt - b.savedAt ||
    JSON.stringify(a.files).localeCompare(JSON.stringify(b.files));
  return comparison > 0 ? [a, b] : [b, a];
}

/**
 * Lets the winning tab replace the losing tab's edits in the account too. The student is still
 * asked about another device's edits, and about a text that was started from scratch.
 */
export function overruleTab(winner: Version, loser: Version, device: string): Version {
  const areRelated = listEdits(loser).some(([writer]) => writer in winner.lineage);
  if (!areRelated) return winner;
  return extendLineage(winner, Object.fromEntries(listEditsOn(device, loser)));
}
