/**
 * Draws one student's paper: for each task of an exam, a mission or a question from the task's
 * pool. `source` is the id of that mission or question. A mission also has variants, which differ
 * in the causes of the failure and in their parameters.
 */
import { randomInt } from "node:crypto";
import { shuffle } from "d3-array";
import { groupTasks } from "@/lib/contract/exam-pools";
import { getExamGradingRules } from "@/lib/contract/mission-diagnosis";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { chooseTaskEntries, listMissingEntries } from "../model/available-entries";
import {
  chooseLeastTaken,
  type DrawKey,
  drawVariants,
  getPlainGradingRules,
  type SeedVariant,
} from "../model/draws";
import { correctNewPaper, type Exam, findTickedKey, type Task } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { readQuestion, readSolution } from "../model/json-columns";
import { listExposedQuestions } from "../secrecy/secret-questions";

/** A mission or question that the student got in an earlier try at this exam. */
export interface EarlierDraw extends Omit<SeedVariant, "seed"> {
  readonly source: string;
}

/** A task whose mission or question is decided. Its variant is chosen when it is stored. */
export interface PreparedDraw {
  readonly row: {
    readonly taskId: string;
    readonly source: string;
    readonly judging?: string;
    readonly question?: string;
    readonly solution?: string;
    readonly correctedSolution?: string;
    readonly comparedWith?: string | undefined;
  };
  readonly variants: readonly SeedVariant[];
}

/**
 * Sorts each task's pool, best choice first. Each student starts at another entry, given by `turn`,
 * which spreads the entries evenly without a database lock. If several questions come from one
 * pool, it is shuffled instead, because students with consecutive turns would otherwise get almost
 * the same questions. The entries that the student may have seen come last.
 */
function sortPools(tasks: readonly Task[], turn: number, seen: ReadonlySet<string>): Task[] {
  return groupTasks(tasks).flatMap((group) => {
    const [{ kind, pool: written }] = group;
    // The pool is rotated, so that it starts with the entry whose turn it is.
    const pool = written.map((_, index) => written[(turn + index) % written.length]!);
    if (kind === "question" && group.length > 1) shuffle(pool);
    pool.sort((a, b) => Number(seen.has(a)) - Number(seen.has(b)));
    return group.map((task) => ({ ...task, pool }));
  });
}

/**
 * Returns the variants whose causes the student has not had. If there are none, it returns those
 * with parameters that the student has not had, and as a last resort all variants.
 */
function preferUnseenVariants(
  variants: SeedVariant[],
  seen: readonly EarlierDraw[],
): SeedVariant[] {
  const otherCauses = variants.filter(({ causes }) => seen.every((each) => each.causes !== causes));
  if (otherCauses.length > 0) return otherCauses;
  const others = variants.filter(({ causes, parameters }) =>
    seen.every((each) => each.causes !== causes || each.parameters !== parameters),
  );
  return others.length > 0 ? others : variants;
}

/** Prepares the draw of one task. Returns undefined if the course no longer has the source. */
async function prepareDraw(
  content: ExamContent | undefined,
  task: Task,
  source: string,
  seen: readonly EarlierDraw[],
  asksDiagnosis: boolean,
): Promise<PreparedDraw | undefined> {
  const row = { taskId: task.id, source };
  if (task.kind === "mission") {
    const mission = await content?.mission(source);
    if (!mission) return undefined;
    const judging = JSON.stringify(
      asksDiagnosis ? getExamGradingRules(mission) : getPlainGradingRules(mission),
    );
    return {
      row: { ...row, judging },
      variants: preferUnseenVariants(drawVariants(mission), seen),
    };
  }
  // The code that generates questions is public, so anybody who knows the seed can compute the
  // solution. The seed must therefore be unpredictable, and stay secret.
  const seed = randomInt(2 ** 31);
  const generated = await content?.generate(source, seed);
  if (!generated) return undefined;
  const question = JSON.stringify(generated.question);
  const comparedWith = await content?.version?.(source);
  return {
    row: { ...row, question, comparedWith, solution: JSON.stringify(generated.solution) },
    variants: [{ seed, causes: "", parameters: "{}" }],
  };
}

/**
 * Does the slow part of a draw, which must stay outside the transaction. Dropped tasks are drawn
 * too, because the instructor can put them back.
 * @param rank the student's place among the class's members
 */
export async function prepareDraws(
  content: ExamContent | undefined,
  exam: Exam,
  rank: number,
  earlier: readonly EarlierDraw[],
): Promise<PreparedDraw[]> {
  const { tasks } = exam;
  const asksDiagnosis = exam.kind !== "mission-exam";
  const seenSources = new Set(await listExposedQuestions(content, exam));
  for (const { source } of earlier) seenSources.add(source);
  const all: PreparedDraw[] = [];
  const missing = await listMissingEntries(content, tasks);
  const sources = chooseTaskEntries(sortPools(tasks, rank, seenSources), missing);
  for (const task of tasks) {
    const source = sources.get(task.id);
    const seen = earlier.filter((each) => each.source === source);
    const prepared = source
      ? await prepareDraw(content, task, source, seen, asksDiagnosis)
      : undefined;
    if (prepared) all.push(prepared);
    else if (!task.isDropped) throw new Problem("exam-task-missing");
  }
  return all;
}

/**
 * An instructor can correct a question's key by ticking the right options. This applies such
 * corrections to a paper that is drawn afterwards, as for a make-up exam.
 */
export function withTickedKeys(
  prepared: readonly PreparedDraw[],
  tasks: readonly Task[],
): PreparedDraw[] {
  return prepared.map((draw) => {
    const { source, question, solution } = draw.row;
    if (!findTickedKey(tasks, source) || question === undefined || solution === undefined)
      return draw;
    const drawn = { question: readQuestion(question), solution: readSolution(solution) };
    const corrected = correctNewPaper(tasks, source, drawn);
    if (!corrected) return draw;
    return { ...draw, row: { ...draw.row, correctedSolution: JSON.stringify(corrected) } };
  });
}

/**
 * Stores each task with the variant that the fewest classmates have. The caller has locked the
 * exam.
 */
export async function storeDraws(
  tx: Queryable,
  sitting: DrawKey & { readonly sittingId: string },
  prepared: readonly PreparedDraw[],
): Promise<void> {
  const missions = prepared.filter(({ row }) => row.question === undefined);
  const taken = await tx.draw.findMany({
    where: { taskId: { in: missions.map(({ row }) => row.taskId) } },
    select: { source: true, causes: true, parameters: true },
  });
  const data = prepared.map(({ row, variants }) => {
    const { source } = row;
    const ofSource = taken.filter((each) => each.source === source);
    const variant = chooseLeastTaken(variants, ofSource);
    taken.push({ source, causes: variant.causes, parameters: variant.parameters });
    return { ...row, ...variant, ...sitting };
  });
  await tx.draw.createMany({ data });
}
