/**
 * Reads the files of one user's attempts at one lab, for the staff: where the student is stuck, and how
 * much of the code matches the reference. No score depends on this, so scores survive damaged files.
 */
import { groups } from "d3-array";
import { LRUCache } from "lru-cache";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { listFaultyStages } from "@/lib/contract/stages";
import { readLargeRows } from "@/lib/db/large-rows";
import { tryUnpackFiles } from "@/lib/progress/files";
import type { CodeMatcher } from "../basics/grams";
import { takeTurns } from "../basics/take-turns";
import type { ClassSite } from "../model/access";
import { listFailures } from "./failures";
import { countMatches, type StageMatches } from "./reference-share";
import { type Attempt, attemptsIn, everyClass, listMilestones, type Milestone } from "./summary";

type Store = Pick<ClassSite, "db" | "catalog" | "loadCodeMatcher">;
type Findings = Pick<Attempt, "failures" | "faulty">;

/** Holds a lab's submissions, so that both methods share one reading of them. */
const maxKeptCharacters = 4_000_000;

/**
 * The attempts at one lab that can earn points in some class. After a re-grade, an instructor may
 * replace the older versions' grades, so each version's own milestones are among them.
 */
function listPossibleMilestones(attempts: readonly Attempt[]): Milestone[] {
  const classIds = new Set(attempts.flatMap(({ regradedIn = {} }) => Object.keys(regradedIn)));
  const inRegradedClasses = [...classIds].flatMap((classId) => {
    const counted = attemptsIn(classId, attempts);
    return [
      counted,
      ...groups(counted, ({ version }) => version).map(([, ofVersion]) => ofVersion),
    ];
  });
  return [attemptsIn(everyClass, attempts), ...inRegradedClasses].flatMap(listMilestones);
}

export class CodeReader {
  readonly #store: Store;
  readonly #kept = new LRUCache<string, SourceFiles>({ maxSize: maxKeptCharacters });

  constructor(store: Store) {
    this.#store = store;
  }

  /** By the submission's id. A pass has no findings, and neither has a lab that is gone. */
  async findFailures(
    graded: readonly { id: string; lab: string; report: Report }[],
  ): Promise<Map<string, Findings>> {
    const { labs } = this.#store.catalog;
    const inLabs = graded.filter(({ lab }) => labs.has(lab));
    const filesById = await this.#load(inLabs.map(({ id }) => id));

    const findings = new Map<string, Findings>();
    for (const { id, lab: labId, report } of inLabs) {
      const lab = labs.get(labId)!;
      const files = filesById.get(id);
      if (!files || report.verdict === "passed") continue;
      await takeTurns();
      const failures = listFailures(report, lab, files);
      findings.set(id, { failures, faulty: listFaultyStages(lab, files, report) });
    }
    return findings;
  }

  /**
   * Measures how much of an attempt's code matches the lab's reference solution. Only milestones, the
   * attempts that earn points, are measured, and each only once. The result is incomplete if a lab
   * cannot be measured now.
   */
  async addReferenceMatches(
    attempts: readonly Attempt[],
  ): Promise<{ attempts: readonly Attempt[]; isComplete: boolean }> {
    const { loadCodeMatcher } = this.#store;
    if (!loadCodeMatcher) return { attempts, isComplete: true };

    let isComplete = true;
    let match: CodeMatcher | undefined;
    const matches = new Map<string, StageMatches>();
    for (const { id, referenceMatches, referenceShare } of listPossibleMilestones(attempts)) {
      const isMeasured = (referenceMatches ?? referenceShare) !== undefined || matches.has(id);
      if (isMeasured) continue;
      await takeTurns();
      const files = this.#kept.get(id) ?? (await this.#load([id])).get(id);
      if (!files) continue;
      match ??= await loadCodeMatcher(attempts[0]!.lab);
      if (match) matches.set(id, countMatches(match(files)));
      else isComplete = false;
    }

    const measured = attempts.map((each) =>
      matches.has(each.id) ? { ...each, referenceMatches: matches.get(each.id) } : each,
    );
    return { attempts: measured, isComplete };
  }

  /** Leaves out damaged files. */
  async #load(ids: string[]): Promise<Map<string, SourceFiles>> {
    const rows = await readLargeRows(
      this.#store.db.submission.findMany({
        where: { id: { in: ids } },
        select: { id: true, files: true },
      }),
    );
    const filesById = new Map<string, SourceFiles>();
    for (const { id, files: text } of rows) {
      const files = tryUnpackFiles(text, `submission ${id}`);
      if (!files) continue;
      filesById.set(id, files);
      this.#kept.set(id, files, { size: text.length });
    }
    return filesById;
  }
}
