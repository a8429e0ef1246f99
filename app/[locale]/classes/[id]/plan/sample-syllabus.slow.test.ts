/** The sample syllabus and the manual's example, against the built-in course. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { actions } from "@/lib/classes/actions";
import { listAssignments } from "@/lib/classes/model/assignments";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import { newClass } from "@/lib/classes/testing";
import { missionsOf, readyLessons } from "@/lib/content";
import { projectPath } from "@/lib/content/files/root";
import { listMissions } from "@/lib/content/read/missions";
import { onSqlite } from "@/tests/helpers/databases";
import { assignmentsOf, draftOf, totalsOf } from "./draft";
import { sampleSyllabus } from "./sample-syllabus";
import { planSyllabus } from "./syllabus";
import { formatSyllabus, loadSyllabus, parseSyllabus } from "./syllabus-file";
import { termOf } from "./testing";
import { assignable, catalog, course, project } from "@/tests/helpers/planner-course";

const sample = planSyllabus(
  { id: "sample", title: "Sample" },
  sampleSyllabus("en"),
  assignable,
  "en",
);
const periods = draftOf(sample, termOf(12), {}, {});
const order = sample.lessons.flat().map(({ item }) => item);
const databases = onSqlite();

it("has twelve weeks of about seven hours, with an hour for each exam", () => {
  expect(sample.missing).toEqual([]);
  expect(sample.topics).toHaveLength(12);
  for (const { topic, rows } of periods) {
    const hours = totalsOf(rows).minutes / 60 + (topic.includes("exam") ? 1 : 0);
    expect(hours, topic).toBeGreaterThan(5.5);
    expect(hours, topic).toBeLessThan(8.5);
  }
});

it("puts every lesson before the work that assumes it", () => {
  for (const { id, assumes, labs, missions } of readyLessons(course)) {
    const needs = new Map<string, readonly string[]>([
      [`lesson:${id}`, assumes],
      ...labs.map((lab) => [`lab:${lab.id}`, lab.assumes] as const),
    ]);
    for (const mission of missions)
      // The capstone's missions include the course's first exercises.
      if (id !== "capstone") needs.set(`mission:${mission.id}`, [id]);
    for (const [item, lessons] of needs) {
      for (const lesson of order.includes(item) ? lessons : [])
        expect(order.slice(0, order.indexOf(item)), item).toContain(`lesson:${lesson}`);
    }
  }
});

it("has no mission that needs a lab's reference solution", () => {
  const withSource = missionsOf(course).filter(({ needsCode }) => needsCode);
  expect(withSource.length).toBeGreaterThan(0);
  expect(withSource.filter(({ id }) => order.includes(`mission:${id}`))).toEqual([]);
});

it("leaves the missions that ask for a diagnosis to the exams", () => {
  const diagnosed = listMissions(project.missions).filter(({ hasDiagnosis }) => hasDiagnosis);
  expect(diagnosed.filter(({ id }) => order.includes(`mission:${id}`))).toEqual([]);
  const firstHalf = periods.slice(0, 6).flatMap(({ rows }) => rows.map(({ item }) => item));
  const forMidterm = diagnosed.filter(({ lesson }) => firstHalf.includes(`lesson:${lesson}`));
  expect(forMidterm.length).toBeGreaterThanOrEqual(10);
  const forFinal = diagnosed.filter(({ lesson }) => order.includes(`lesson:${lesson}`));
  expect(forFinal.length).toBeGreaterThanOrEqual(19);
});

it("becomes a class's assignments, also if the class withholds the references", async () => {
  const teacher = { ...(await newClass(await databases.fresh())), catalog };
  const term = { ...termOf(12), opensWeekly: "true", withholdReference: "true" };
  const assignments = assignmentsOf(periods, term);
  await actions["assign-many"](teacher, { assignments });
  expect(await listSourceWarnings(teacher)).toEqual([]);
  const stored = await listAssignments(teacher);
  expect(stored.map(({ item }) => item)).toEqual(order);
  expect(stored.find(({ item }) => item === "lab:workqueue")?.dueAt).toBe(
    Date.parse("2099-02-01T23:59+08:00"),
  );
});

it("can be saved as a file and loaded again", () => {
  expect(parseSyllabus(formatSyllabus(sampleSyllabus("zh")), "zh")).toEqual(sampleSyllabus("zh"));
});

it.each(["assessment.md", "assessment.zh.md"])("loads the example in docs/%s", async (page) => {
  const manual = readFileSync(projectPath("docs", page), "utf8");
  const [, example = ""] = /```yaml([^]*?)```/.exec(manual) ?? [];
  expect((await loadSyllabus(new File([example], page), assignable, "en")).missing).toEqual([]);
});
