/**
 * Finds solutions that resemble each other or the lab's reference solution. Code is compared by its
 * fingerprints, which are hashes of short runs of tokens.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import { range } from "d3-array";
import { Problem } from "@/lib/i18n/problem";
import { unpackFiles } from "@/lib/progress/files";
import { splitIntoBatches } from "../basics/batches";
import type { CodeMatcher, Fingerprint } from "../basics/grams";
import { requireStaff, type Scope } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import { type Assignment, getAssignment } from "../model/assignments";
import { isLabWork } from "../model/kinds";
import { type ComparedLab, findSharingStages, listGradedFiles } from "../scoring/code-by-stage";
import { workOf } from "../scoring/gradebook";
import { countMatches, findReferenceShare, mostlyReference } from "../scoring/reference-share";
import { type AttemptDetail, getAttempt } from "./attempts";
import { getLabAssignment } from "./lab-work";

/**
 * A pair is listed if it has at least this share of the shorter solution's fingerprints in common.
 */
const minShare = 0.6;
/**
 * A pair also needs this many fingerprints in common. That is more than a copy of the reference
 * needs, because students who follow the same hints join them with much the same lines.
 */
const minShared = 60;

function shareStages(one: Assignment, other: Assignment): boolean {
  if (!isLabWork(one) || !isLabWork(other) || one.lab !== other.lab) return false;
  return listAssignedStages(one).some((id) => listAssignedStages(other).includes(id));
}

/** Returns a matcher that sees only the code of these stages. */
async function loadPartMatcher(
  { loadCodeMatcher }: Scope,
  lab: string,
  stages: readonly string[],
): Promise<CodeMatcher> {
  const match = await loadCodeMatcher?.(lab);
  const isInPart = (print: Fingerprint) => print.stages.some((id) => stages.includes(id));
  return (files) => match?.(files).filter(isInPart) ?? [];
}

/** The share of an attempt's code for an assignment that matches the reference, if that is most. */
export async function findReferenceCopy(
  scope: Scope,
  { attempt, files }: Pick<AttemptDetail, "attempt" | "files">,
  assignment: Assignment,
): Promise<number | undefined> {
  const stages = listAssignedStages(assignment);
  const match = await loadPartMatcher(scope, attempt.lab, stages);
  const share = findReferenceShare(countMatches(match(files)), stages) ?? 0;
  return share >= mostlyReference ? share : undefined;
}

/**
 * Compares the code of an assignment's stages in the attempts that count, in all sections that have
 * any of these stages. A match tells the staff which code to read, but is no proof of copying.
 * @param options.isWholeLab compares all stages of those attempts, for a part that is too short
 */
export async function findSimilar(scope: Scope, assignmentId: string, { isWholeLab = false } = {}) {
  const { book, assignment: asked, lab } = await getLabAssignment(scope, assignmentId);
  const allStages = lab.groups.map(({ id }) => id);
  const stages = isWholeLab ? allStages : listAssignedStages(asked);
  const match = await loadPartMatcher(scope, lab.id, stages);
  const entries = book.rows.flatMap((row) => {
    // Another section may have the lab in other parts. Its last one has the most code.
    const parts = workOf(book, row).filter(({ assignment }) => shareStages(assignment, asked));
    const part = parts.find(({ assignment }) => assignment.item === asked.item) ?? parts.at(-1);
    const attemptId = part?.result.attemptId;
    return attemptId ? { student: row.student, attemptId } : [];
  });

  const originals = [];
  const likeReference = [];
  const tooShort = [];
  for (const batch of splitIntoBatches(entries, 20)) {
    const rows = await scope.db.submission.findMany({
      where: { id: { in: batch.map(({ attemptId }) => attemptId) } },
      select: { id: true, files: true },
    });
    for (const entry of batch) {
      const row = rows.find(({ id }) => id === entry.attemptId);
      const prints = row ? match(unpackFiles(row.files)) : [];
      const share = findReferenceShare(countMatches(prints), stages);
      const hashes = collectHashes(prints);

      // Copies of the reference are listed alone, not as pairs.
      if (share === undefined) tooShort.push(entry);
      else if (share >= mostlyReference) likeReference.push({ ...entry, share });
      else if (hashes.size >= minShared) originals.push({ ...entry, prints: [...hashes] });
      else tooShort.push(entry);
    }
    await yieldToRequests();
  }

  const compared = originals.length + likeReference.length;
  const sharedFiles = listSharedFiles(lab, stages);
  const hasBrokenTexts = !(await scope.loadCodeMatcher?.(lab.id));
  const pairs = similarPairs(originals);
  const isPart = stages.length < allStages.length;
  return { compared, tooShort, pairs, likeReference, sharedFiles, hasBrokenTexts, isPart };
}

/** The paths of the files in which these stages' code cannot be told from that of others. */
function listSharedFiles(lab: ComparedLab, stages: readonly string[]): string[] {
  return listGradedFiles(lab).flatMap((file) => {
    const sharing = findSharingStages(lab, file) ?? [];
    const assigned = sharing.filter((id) => stages.includes(id));
    return assigned.length > 0 && assigned.length < sharing.length ? file.path : [];
  });
}

function collectHashes(prints: readonly Fingerprint[]): Set<number> {
  return new Set(prints.map(({ hash }) => hash));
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
      const isSimilar = shared >= minShared && share >= minShare;
      return isSimilar ? { a, b: solutions[otherIndex]!, share } : [];
    });
  });
  return pairs.sort((x, y) => y.share - x.share);
}

/**
 * Two attempts, with the lines of their own code that they share.
 * @param assignmentId the assignment whose stages are compared. By default, all are
 */
export async function compareAttempts(
  scope: Scope,
  firstId: string,
  secondId: string,
  assignmentId?: string,
) {
  await requireStaff(scope);
  const first = await getAttempt(scope, firstId);
  const second = await getAttempt(scope, secondId);
  const lab = scope.catalog.labs.get(first.attempt.lab);
  if (!lab || second.attempt.lab !== lab.id) throw new Problem("not-found");

  const assignment = assignmentId ? await getAssignment(scope, assignmentId) : undefined;
  const stages = assignment ? listAssignedStages(assignment) : lab.groups.map(({ id }) => id);
  const match = await loadPartMatcher(scope, lab.id, stages);
  const prints = [match(first.files), match(second.files)];

  return [first, second].map(({ student, attempt, files: texts }, index) => {
    const otherHashes = collectHashes(prints[1 - index]!);
    const shared = prints[index]!.filter(({ hash }) => otherHashes.has(hash));
    const files = listGradedFiles(lab).map(({ path }) => {
      const inFile = shared.filter((print) => print.path === path);
      const lines = inFile.flatMap(({ from, to }) => range(from, to + 1));
      return { path, text: texts[path] ?? "", marked: [...new Set(lines)] };
    });
    return { student, attempt, files };
  });
}
