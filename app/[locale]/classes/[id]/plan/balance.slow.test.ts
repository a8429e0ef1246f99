/** The plans that the built-in tracks get without any adjustment. */
import { max } from "d3-array";
import { describe, expect, it } from "vitest";
import { actions } from "@/lib/classes/actions";
import { listAssignedStages } from "@/lib/classes/model/assigned-stages";
import { listAssignments } from "@/lib/classes/model/assignments";
import { findItem } from "@/lib/classes/model/catalog";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import { newClass } from "@/lib/classes/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { planTrack } from "./choices";
import { assignmentsOf, draftOf, type PlanPeriod, type PlanWork, totalsOf } from "./draft";
import { createPlanCourse, listGradedStages } from "./plan-items";
import { syllabusOf } from "./syllabus";
import { formatSyllabus, loadSyllabus } from "./syllabus-file";
import { termOf } from "./testing";
import { assignable, catalog, course } from "@/tests/helpers/planner-course";

const databases = onSqlite();
const planCourse = createPlanCourse(assignable, "en");
const usualWeeks = [6, 8, 10, 12, 13, 14, 15, 16];

const rowsOf = (periods: readonly PlanPeriod[]) => periods.flatMap(({ rows }) => rows);
const stagesOf = ({ item }: { item: string }) => listGradedStages(planCourse, item);

function workOfTrack(id: string, includesReading = false): PlanWork {
  const track = course.tracks.find((each) => each.id === id)!;
  const lessons = planTrack(track, catalog, "en").lessons.map((items) =>
    items.filter(({ points }) => includesReading || points !== undefined),
  );
  return { lessons, course: planCourse };
}

function workOfLab(id: string, ...others: PlanWork["lessons"]): PlanWork {
  return { lessons: [[planCourse.items.get(`lab:${id}`)!], ...others], course: planCourse };
}

describe.each(course.tracks.map(({ id }) => id))("the track %s", (id) => {
  it.each([false, true])("has even weeks and each stage once (reading: %s)", (includesReading) => {
    const work = workOfTrack(id, includesReading);
    const items = work.lessons.flat();
    const longestStep = max(
      items,
      (each) => max(stagesOf(each), (stage) => stage.minutes) ?? each.minutes,
    )!;

    for (const weeks of usualWeeks) {
      const periods = draftOf(work, termOf(weeks), {}, {});
      const limit = Math.max((1.5 * totalsOf(items).minutes) / weeks, longestStep);
      for (const { rows, firstWeek } of periods) {
        const { minutes, points } = totalsOf(rows);
        const week = `week ${firstWeek} of ${weeks}`;
        expect(minutes, week).toBeGreaterThan(0);
        expect(minutes, week).toBeLessThanOrEqual(limit);
        if (!includesReading) expect(Math.abs(points - minutes / 5), week).toBeLessThan(3);
      }

      const rows = rowsOf(periods);
      expect(rows.flatMap(stagesOf)).toEqual(items.flatMap(stagesOf));
      expect(totalsOf(rows)).toEqual(totalsOf(items));
      for (const { item } of rows) expect(findItem(catalog, item)?.id).toBe(item);
    }
  });
});

describe("the first track", () => {
  const work = workOfTrack("five-components");

  it.each(usualWeeks)("has each Break it with the end of its lab, in %i weeks", (weeks) => {
    const rows = rowsOf(draftOf(work, termOf(weeks), {}, {}));
    const delays = rows.flatMap(({ item, period }, index) =>
      item.startsWith("break-it:") ? period - rows[index - 1]!.period : [],
    );
    expect(delays).toEqual([0, 0, 0, 0, 0]);
  });

  it.each(["false", "true"])(
    "is assigned without a warning (withholding: %s)",
    async (withholdReference) => {
      const teacher = { ...(await newClass(await databases.fresh())), catalog };
      const term = { ...termOf(12), withholdReference };
      const periods = draftOf(work, term, {}, {});
      const assignments = assignmentsOf(periods, term);

      await actions["assign-many"](teacher, { assignments });
      expect(await listSourceWarnings(teacher)).toEqual([]);
      const stored = await listAssignments(teacher);
      const graded = stored.filter(({ kind }) => kind !== "break-it").flatMap(listAssignedStages);
      const planned = work.lessons.flat().flatMap(stagesOf);
      expect(graded).toEqual(planned.map(({ id }) => id));
    },
  );

  it("is saved as a syllabus that gives the same assignments", async () => {
    const term = termOf(16);
    const periods = draftOf(work, term, {}, {});
    const file = new File([formatSyllabus(syllabusOf(periods, assignable))], "fall.yaml");

    const loaded = await loadSyllabus(file, assignable, "en");
    expect(loaded.missing).toEqual([]);
    expect(assignmentsOf(draftOf(loaded, term, {}, {}), term)).toEqual(
      assignmentsOf(periods, term),
    );
  });
});

it("begins no assignment with a stage that needs no code", () => {
  const rows = rowsOf(draftOf(workOfLab("raft-log"), termOf(16), {}, {}));
  expect(rows.map((row) => stagesOf(row)[0]?.number)).toEqual([
    1, 2, 3, 4, 5, 6, 8, 13, 14, 15, 16,
  ]);
});

it("keeps a lab whole once the instructor has edited it", () => {
  const edits = { "lab:workqueue": { points: "50" } };
  expect(rowsOf(draftOf(workOfLab("workqueue"), termOf(2), edits, {}))).toMatchObject([
    { item: "lab:workqueue", points: "50" },
  ]);
});

it.each([
  ["false", [0, 1, 1]],
  ["true", [0, 1]],
])("makes a mission wait only for a withheld reference (%s)", (withholdReference, expected) => {
  const mission = { item: "mission:bug", title: "Bug", minutes: 20, sourceLabs: ["workqueue"] };
  const term = { ...termOf(2), withholdReference };
  const rows = rowsOf(draftOf(workOfLab("workqueue", [mission]), term, {}, {}));
  expect(rows.map(({ period }) => period)).toEqual(expected);
});
