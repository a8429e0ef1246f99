/** Random changes by the staff, here and in the LMS, after each of which the scores are sent. */
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { onSqlite } from "@/tests/helpers/databases";
import { campus } from "@/tests/helpers/lms/campus";
import type { LmsColumn } from "@/tests/helpers/lms/column";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { actions } from "../actions";
import { listAssignments } from "../model/assignments";
import { getGradebook } from "../scoring/gradebook";
import { sendDueGrades } from "./grades";

const databases = onSqlite();
const due = "2020-01-01T00:00";
const items = ["lab:queue", "lab:other"];
const userIds = ["ada", "bo", "cy", "di"];
const pickFrom = <T>(list: readonly T[], die: number): T | undefined => list[die % list.length];

/** No score of the gradebook's is this share of its maximum. */
const typedShare = 0.4321;

interface TypedGrade {
  readonly column: LmsColumn;
  readonly userId: string;
  readonly grade: number;
}

it.each(walkSeeds(2))("keeps typed grades and counts work once in walk %i", async (seed) => {
  const product = seed % 2 === 0 ? "moodle" : "canvas";
  const { teacher, lms, connect, open, pick, send } = await campus(
    await databases.fresh(),
    product,
  );
  const { course } = lms;
  for (const id of userIds) course.members.push({ id, role: "student" });
  await connect();
  const memberIds: string[] = [];
  for (const id of userIds) memberIds.push((await open(id)).memberId);
  for (const item of items) await actions.assign(teacher, { item, due });
  let typed: TypedGrade[] = [];
  let isWeighted = false;

  async function findCell(what: number, who: number) {
    const assignment = pickFrom(await listAssignments(teacher), what)!;
    return { assignmentId: assignment.id, memberId: pickFrom(memberIds, who)!, reason: "Agreed" };
  }

  const steps: Record<string, (what: number, who: number) => unknown> = {
    type(what, who) {
      // The other students stay untouched, so that their totals must agree.
      const userId = userIds[who % 2]!;
      const column = pickFrom(course.columns, what);
      if (!column?.scoreMaximum) return;
      const grade = typedShare * column.scoreMaximum;
      column.type(userId, grade);
      typed = typed.filter((each) => each.column !== column || each.userId !== userId);
      typed.push({ column, userId, grade });
    },
    override: async (what, who) =>
      actions.override(teacher, { ...(await findCell(what, who)), score: (what + who) % 6 }),
    excuse: async (what, who) => actions.excuse(teacher, await findCell(what, who)),
    async changePoints(what, who) {
      const { assignmentId } = await findCell(what, who);
      await actions["update-assignment"](teacher, { assignmentId, due, points: 5 + (who % 20) });
    },
    async toggleAssignment() {
      const other = (await listAssignments(teacher)).find(({ item }) => item === "lab:other");
      if (other) await actions.unassign(teacher, { assignmentId: other.id });
      else await actions.assign(teacher, { item: "lab:other", due });
    },
    async toggleWeights() {
      isWeighted = !isWeighted;
      const categories = isWeighted ? [{ name: "Labs", weight: 100, kinds: ["lab"] }] : [];
      await actions["set-categories"](teacher, { categories });
    },
    async addLink(what) {
      await pick([pickFrom(items, what)!]);
      await open("teacher", String(course.links.length - 1));
    },
    mergeAccounts(what, who) {
      const member = course.members.find(({ id }) => id === pickFrom(userIds, who))!;
      if (product === "canvas") member.mergedInto = `${member.id}-${what}`;
    },
    deleteColumn(what) {
      const [column] = course.columns.splice(what % course.columns.length, 1);
      typed = typed.filter((each) => each.column !== column);
    },
  };

  /** Stops a round after some of its scores. The LMS has stored the last one, but we never learn it. */
  async function interruptRound(after: number): Promise<void> {
    course.failsAfterScore = course.scoreRequests + after;
    vi.advanceTimersByTime(60_000);
    await sendDueGrades(teacher, Date.now());
    course.failsAfterScore = undefined;
  }

  function expectTypedGradesKept(): void {
    for (const { column, userId, grade } of typed) {
      // Moodle scales a grade with its column's maximum.
      const allowed = [grade, typedShare * column.scoreMaximum].map((each) => each.toFixed(2));
      expect(allowed, `${userId}'s typed grade`).toContain(column.scores[userId]?.toFixed(2));
    }
  }

  function expectCountedOnce(userId: string): void {
    const itemOf = ({ resourceId, resourceLinkId }: LmsColumn) =>
      resourceId ?? course.links[Number(resourceLinkId)]?.custom.item;
    const own = typed.filter((each) => each.userId === userId).map(({ column }) => column);
    const sent = course.columns.filter((each) => userId in each.scores && !own.includes(each));
    const graded = [...sent.map(itemOf), ...new Set(own.map(itemOf))];
    expect(graded, `${userId}'s graded work`).toEqual([...new Set(graded)]);
    for (const column of sent) expect(column.label === "Weighted total").toBe(isWeighted);
  }

  async function expectTotalsAgree(): Promise<void> {
    for (const { student, percent } of (await getGradebook(teacher)).rows) {
      if (typed.some(({ userId }) => userId === student.ltiUserId)) continue;
      const { total, maximum } = course.totalOf(student.ltiUserId!);
      const inLms = maximum === 0 ? null : (100 * total) / maximum;
      expect(inLms, student.name).toEqual(percent === null ? null : expect.closeTo(percent, 1));
    }
  }

  await send();
  const die = fc.noBias(fc.nat(1023));
  const name = fc.noBias(fc.constantFrom("type", "override", ...Object.keys(steps)));
  const history: string[] = [];
  const dice = fc.record({ name, what: die, who: die, interruption: die });
  for (const step of await fc.sample(dice, { seed, numRuns: 30 })) {
    history.push(`${step.name}(${step.what}, ${step.who})`);
    try {
      await steps[step.name]!(step.what, step.who);
      if (step.interruption % 3 === 0) {
        await interruptRound(1 + (step.interruption % 2));
        continue;
      }
      await send();
      expectTypedGradesKept();
      for (const userId of userIds) expectCountedOnce(userId);
      await expectTotalsAgree();
    } catch (cause) {
      throw new Error(`Walk ${seed} failed after: ${history.join(" ")}`, { cause });
    }
  }
});
