import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { onSqlite, root } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { findSimilar, similarPairs } from "./similarity";
import { getGradebook } from "../scoring/gradebook";
import { listBlockedStudents, listBlockingTests, rankLabsByTrouble } from "./help";
import { getLabWork } from "./lab-work";
import { listCommonMistakes, listFailed, findLikelyMistakes } from "./mistakes";
import { loadKnownFailures, saveMutantRun } from "./mutant-runs";
import { listFailures } from "../scoring/failures";
import { outcomeOf } from "../scoring/outcome";
import { symptomsOf } from "../scoring/symptoms";
import { attempt, catalogOf, enroll, lab, newClass, reportWith } from "../testing";
import { dayMs } from "../basics/time";
import { prepareCodeMatcher } from "../scoring/reference-share";

const databases = onSqlite();

it("names a mistake only if its mutant fails the same way", () => {
  const unwritten = { "one.a": "nothing", "one.b": "nothing" };
  const mutants = {
    reversed: { "one.a": "cba" },
    both: { "one.a": "cba", "one.b": "2" },
    empty: { "one.a": "nothing" },
  };
  const known = {
    starter: symptomsOf(reportWith(unwritten)),
    mutants: Object.entries(mutants).map(([mistake, failing]) => ({
      mistake,
      symptoms: symptomsOf(reportWith(failing)),
    })),
  };
  function named(failing: Record<string, string>) {
    const [failure] = listFailures(reportWith(failing), lab, { "queue.ts": "let x;" });
    return findLikelyMistakes(lab, { ...failure!, version: lab.version }, known);
  }
  expect(named({ "one.a": "cba", "two.a": "nothing" })).toEqual(["reversed"]);
  expect(named(mutants.both)).toEqual(["both"]);
  expect(named(mutants.empty)).toEqual(["empty"]);
  expect(named({ "one.a": "bac" })).toEqual([]);
  expect(named(unwritten)).toEqual([]);
});

it("gives no stage to a run that was caught tampering", () => {
  expect(outcomeOf({ ...reportWith({ "two.a": "" }), stop: { code: "tampered" } }).stages).toEqual(
    [],
  );
});

it("finds who is stuck where, and grades only the mutants that could say why", async () => {
  const db = await databases.fresh();
  const teacher = await newClass(db);
  const stuck = await enroll(teacher);
  const through = await enroll(teacher);
  const fresh = await enroll(teacher);
  const { id } = await actions.assign(teacher, { item: "lab:queue" });
  const now = new Date().toISOString();
  for (const student of [stuck, stuck, stuck, fresh])
    await attempt(student, now, { "one.a": "cba" });
  await attempt(through, "2020-01-01", { "one.b": "2" });
  await attempt(through, "2020-01-03");
  await attempt(through, "2020-01-04", { "one.a": "cba" });
  expect(listBlockedStudents(await getGradebook(teacher))).toMatchObject([
    { student: { id: stuck.memberId }, blocker: { test: "one.a", attempts: 3 }, isStuck: true },
    { student: { id: fresh.memberId }, isStuck: false },
  ]);
  const work = await getLabWork(teacher, id);
  expect(listBlockingTests(work)).toMatchObject([
    { test: "one.a", now: 2, ever: 2 },
    { test: "one.b", now: 0, ever: 1, medianMs: 2 * dayMs },
  ]);

  const reversed = { mistake: "reversed", killedBy: "one.a", files: { "queue.ts": "pop" } };
  const unneeded = { mistake: "later", killedBy: "two.a", files: { "queue.ts": "later" } };
  const load = () => loadKnownFailures(db, lab, [reversed, unneeded], listFailed(work));
  expect((await load()).missing).toEqual([lab.starter, reversed.files]);
  await saveMutantRun(db, reversed.files, reportWith({ "one.a": "cba" }));
  expect(listCommonMistakes(work, (await load()).known)).toMatchObject([
    { mistakes: ["reversed"], students: [{}, {}] },
  ]);
});

it("finds a disguised copy, but not students who only share the starter or the reference", async () => {
  const [starter = "", original = "", own = "", reference = ""] = [
    "lti/grades",
    "basics/grams",
    "basics/codes",
    "scoring/summary",
  ].map((name) => readFileSync(path.join(root, "lib", "classes", `${name}.ts`), "utf8"));
  const disguised = original
    .replaceAll("hash", "digest")
    .replaceAll("tokens", "list")
    .replaceAll(";\n", " // mine\n\n");
  const catalog = catalogOf({ ...lab, starter: { "queue.ts": starter } });
  const teacher = { ...(await newClass(await databases.fresh())), catalog };
  const { id } = await actions.assign(teacher, { item: "lab:queue" });
  const ids: string[] = [];
  for (const code of [original, disguised, own, "", reference, reference])
    ids.push(await attempt(await enroll(teacher), "2020-01-01", {}, { source: starter + code }));
  const references = [{ "queue.ts": starter + reference }];
  const match = prepareCodeMatcher(catalog.labs.get(lab.id)!, {
    references,
    texts: [],
    stageMap: {},
  })();
  const site = { ...teacher, loadCodeMatcher: async () => match };
  const { pairs, likeReference } = await findSimilar(site, id);
  expect(pairs.map(({ a, b, share }) => [new Set([a.attemptId, b.attemptId]), share])).toEqual([
    [new Set(ids.slice(0, 2)), 1],
  ]);
  expect(new Set(likeReference.map(({ attemptId }) => attemptId))).toEqual(new Set(ids.slice(4)));
});

it("ignores what most of a class wrote", () => {
  const solution = { prints: Array.from({ length: 60 }, (_, n) => n) };
  expect(similarPairs(Array(3).fill(solution))).toHaveLength(3);
  expect(similarPairs(Array(30).fill(solution))).toEqual([]);
});

it("ranks first the lab that blocks the most students now, not the one with the most attempts", async () => {
  const teacher = await newClass(await databases.fresh());
  const ada = await enroll(teacher);
  const bo = await enroll(teacher);
  for (const item of ["lesson:intro", "lab:queue", "lab:other"])
    await actions.assign(teacher, { item });
  await attempt(ada, "2020-01-01", { "one.a": "" });
  await attempt(ada, "2020-01-02");
  await attempt(bo, new Date().toISOString(), { "one.a": "" }, { labId: "other" });
  expect(rankLabsByTrouble(await getGradebook(teacher))).toMatchObject([
    { assignments: [{ item: "lab:other" }], blocked: 1 },
    { assignments: [{ item: "lab:queue" }], blocked: 0 },
  ]);
});

it("counts the same work once for all sections, and for a student who has no section", async () => {
  const teacher = await newClass(await databases.fresh());
  const ada = await enroll(teacher);
  const bo = await enroll(teacher);
  const cy = await enroll(teacher);
  const place = ({ memberId: id }: typeof ada, section: string) =>
    teacher.db.classMember.update({ where: { id }, data: { section } });
  await place(ada, "A");
  await place(bo, "B");
  const a = await actions.assign(teacher, { item: "lab:queue", section: "A" });
  const b = await actions.assign(teacher, { item: "lab:queue", section: "B", points: 12 });
  for (const student of [ada, bo, cy])
    await attempt(student, new Date().toISOString(), { "one.a": "cba" });

  const book = await getGradebook(teacher);
  expect(rankLabsByTrouble(book)).toMatchObject([{ assignments: [{}, {}], blocked: 3 }]);
  const work = await getLabWork(teacher, b.id, { allSections: true });
  expect(listBlockingTests(work)).toMatchObject([{ test: "one.a", now: 3 }]);
  const mutants = [{ mistake: "reversed", symptoms: symptomsOf(reportWith({ "one.a": "cba" })) }];
  const [mistake] = listCommonMistakes(work, { starter: {}, mutants });
  expect(mistake?.students.map(({ assignmentId }) => assignmentId)).toEqual([a.id, a.id, b.id]);
  expect((await findSimilar(teacher, b.id)).tooShort).toHaveLength(3);
  expect((await getLabWork(teacher, b.id)).students).toHaveLength(1);
});

it("compares each student once with the sections that have the same stages in other parts", async () => {
  const teacher = await newClass(await databases.fresh());
  for (const section of ["A", "B", "C"]) {
    const student = await enroll(teacher);
    await teacher.db.classMember.update({ where: { id: student.memberId }, data: { section } });
    await attempt(student, "2020-01-01");
  }
  const whole = await actions.assign(teacher, { item: "lab:queue", section: "A" });
  const first = await actions.assign(teacher, { item: "stage:queue:one", section: "B" });
  await actions.assign(teacher, { item: "stage:queue:two", section: "B" });
  await actions.assign(teacher, { item: "stage:queue:two", section: "C" });

  expect((await findSimilar(teacher, whole.id)).tooShort).toHaveLength(3);
  expect((await findSimilar(teacher, first.id)).tooShort).toHaveLength(2);
});
