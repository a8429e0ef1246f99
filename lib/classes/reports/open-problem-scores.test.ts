import { expect, it } from "vitest";
import type { Report } from "@/lib/contract/report";
import { submit } from "@/lib/progress/submissions";
import { lab as submittable } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import type { Scope } from "../model/access";
import { actions } from "../actions";
import { getAttempt } from "./attempts";
import { getGradebook } from "../scoring/gradebook";
import { catalogOf, enroll, gradeWith, hireAssistant, lab, newClass, reportWith } from "../testing";
import { listScores } from "./open-problem-scores";

const databases = onSqlite();
const name = { en: "Open problem", zh: "开放题" };

function scored(total: number, baseline: number): NonNullable<Report["openProblem"]> {
  const score = {
    measures: [],
    own: { total, parts: [] },
    baselines: [10, baseline].map((each) => ({ name, total: each, parts: [] })),
  };
  return { seed: 9, fuel: 1, test: { ...reportWith({}).tests[0]!, id: "open", score } };
}

it("shows the staff each student's latest score, and a student only their own", async () => {
  const db = await databases.fresh();
  const catalog = catalogOf({ ...lab, openProblem: { id: "open", title: name } });
  const teacher = { ...(await newClass(db)), catalog };
  const { id: assignment } = await actions.assign(teacher, { item: `lab:${lab.id}` });
  const ada = await enroll(teacher);
  const bo = await enroll(teacher);
  const cy = await enroll(teacher);
  let count = 0;
  async function send({ viewer }: Scope, openProblem?: Report["openProblem"]): Promise<string> {
    const files = { ...lab.starter, "queue.ts": `// ${++count}` };
    const { id } = await submit(db, viewer, submittable, { files });
    await db.submission.update({ where: { id }, data: { createdAt: new Date(count * 1_000) } });
    await gradeWith(db, { ...reportWith({}), ...(openProblem && { openProblem }) });
    return id;
  }
  await send(ada, scored(90, 70));
  const latest = await send(ada, scored(80, 78));
  await send(ada, { ...scored(99, 70), stop: { code: "tampered" } });
  await send(bo, scored(75, 70));
  await send(cy);

  for (const staff of [teacher, await hireAssistant(teacher)]) {
    expect((await listScores(staff, assignment)).rows).toMatchObject([
      { student: { id: bo.memberId }, total: 75, lead: 5, submissions: 1 },
      { student: { id: ada.memberId }, total: 80, lead: 2, submissions: 2, attemptId: latest },
    ]);
  }
  const { rows } = await getGradebook(teacher);
  expect(rows.map(({ results }) => results[0]?.score)).toEqual([10, 10, 10]);

  expect((await getAttempt(ada, latest)).attempt.score).toEqual({ total: 80, lead: 2 });
  await expect(getAttempt(bo, latest)).rejects.toMatchObject({ code: "not-found" });
  await expect(listScores(ada, assignment)).rejects.toMatchObject({ code: "forbidden" });
  const outsider = { ...teacher, viewer: (await newClass(db)).viewer };
  await expect(listScores(outsider, assignment)).rejects.toMatchObject({ code: "not-found" });
});
