/**
 * Finds solutions that resemble each other or the lab's reference solution. Code is compared by its
 * fingerprints, which are hashes of short runs of tokens.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { SourceFiles } from "@/lib/contract/report";
import { Problem } from "@/lib/i18n/problem";
import { unpackFiles } from "@/lib/progress/files";
import { splitIntoBatches } from "../basics/batches";
import { gramsOf } from "../basics/winnow";
import { requireStaff, type Scope } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { isLabWork } from "../model/kinds";
import { workOf } from "../scoring/gradebook";
import {
  allHashes,
  minPrints,
  mostlyReference,
  referenceMatcher,
  writtenFiles,
} from "../scoring/reference-share";
import { getAttempt } from "./attempts";
import { getLabAssignment } from "./lab-work";

/**
 * A pair is listed if it has at least this share of the shorter solution's fingerprints in common.
 */
const minShare = 0.6;

function shareStages(one: Assignment, other: Assignment): boolean {
  if (!isLabWork(one) || !isLabWork(other) || one.lab !== other.lab) return false;
  return listAssignedStages(one).some((id) => listAssignedStages(other).includes(id));
}

/**
 * Compares the attempts that count for an assignment, in all sections that have any of its stages.
 * A match tells the staff which code to read, but is no proof of copying.
 */
export async function findSimilar(scope: Scope, assignmentId: string, reference: SourceFiles) {
  const { book, assignment: asked, lab } = await getLabAssignment(scope, assignmentId);
  const match = referenceMatcher(lab, reference);
  const entries = book.rows.flatMap((row) => {
    // Another section may have the lab in other parts. Its last one has the most code.
    const parts = workOf(book, row).filter(({ assignment }) => shareStages(assignment, asked));
    const part = parts.find(({ assignment }) => assignment.item === asked.item) ?? parts.at(-1);
    const attemptId = part?.result.attemptId;
    return attemptId ? { student: row.student, attemptId } : [];
  });

  const originals = [];
  const likeReference = [];
  for (const batch of splitIntoBatches(entries, 20)) {
    const rows = await scope.db.submission.findMany({
      where: { id: { in: batch.map(({ attemptId }) => attemptId) } },
      select: { id: true, files: true },
    });
    for (const entry of batch) {
      const row = rows.find(({ id }) => id === entry.attemptId);
      const found = row && match(unpackFiles(row.files));
      if (!found) continue;
      // Copies of the reference are listed alone, not as pairs.
      if (found.share >= mostlyReference) likeReference.push({ ...entry, share: found.share });
      else originals.push({ ...entry, prints: found.prints });
    }
    await yieldToRequests();
  }
  return { compared: entries.length, pairs: similarPairs(originals), likeReference };
}

/** The pairs of solutions that share many fingerprints, most similar first. */
export function similarPairs<T extends { prints: readonly number[] }>(solutions: readonly T[]) {
  // For each fingerprint, this has the indexes of the solutions that contain it.
  const owners = new Map<number, number[]>();
  for (const [index, { prints }] of solutions.entries()) {
    for (const hash of prints) {
      const list = owners.get(hash) ?? [];
      list.push(index);
      owners.set(hash, list);
    }
  }
  // Code that a large part of the class wrote is the obvious solution, and is ignored.
  const maxOwners = Math.min(50, Math.max(10, solutions.length / 3));
  const rarePrints = solutions.map(({ prints }) =>
    prints.filter((hash) => owners.get(hash)!.length <= maxOwners),
  );

  const pairs = solutions.flatMap((a, index) => {
    const ownPrints = rarePrints[index]!;
    // Counting only the later solutions lists each pair once.
    const sharedWith = new Map<number, number>();
    for (const otherIndex of ownPrints.flatMap((hash) => owners.get(hash)!))
      if (otherIndex > index) sharedWith.set(otherIndex, (sharedWith.get(otherIndex) ?? 0) + 1);
    return [...sharedWith].flatMap(([otherIndex, shared]) => {
      const share = shared / Math.min(ownPrints.length, rarePrints[otherIndex]!.length);
      const isSimilar = shared >= minPrints && share >= minShare;
      return isSimilar ? { a, b: solutions[otherIndex]!, share } : [];
    });
  });
  return pairs.sort((x, y) => y.share - x.share);
}

/** The numbers of the lines that have a part of a shared fingerprint. */
function findSharedLines(text: string, isShared: (hash: number) => boolean): number[] {
  const lines = new Set<number>();
  for (const { hash, from, to } of gramsOf(text)) {
    if (!isShared(hash)) continue;
    for (let line = from; line <= to; line++) lines.add(line);
  }
  return [...lines];
}

/** Two attempts, with the lines that they share beyond the starter. */
export async function compareAttempts(scope: Scope, firstId: string, secondId: string) {
  await requireStaff(scope);
  const first = await getAttempt(scope, firstId);
  const second = await getAttempt(scope, secondId);
  const lab = scope.catalog.labs.get(first.attempt.lab);
  if (!lab || second.attempt.lab !== lab.id) throw new Problem("not-found");
  const starter = allHashes(lab, lab.starter);
  return [first, second].map((side) => {
    const otherSide = side === first ? second : first;
    const otherHashes = allHashes(lab, otherSide.files);
    const isShared = (hash: number): boolean => otherHashes.has(hash) && !starter.has(hash);
    const files = writtenFiles(lab, side.files).map(({ path, text }) => ({
      path,
      text,
      marked: findSharedLines(text, isShared),
    }));
    return { student: side.student, attempt: side.attempt, files };
  });
}
