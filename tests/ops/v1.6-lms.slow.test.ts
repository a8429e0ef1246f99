/** Continues the term of the class that release 1.6 had connected to Moodle (see v1.6.slow.test.ts). */
import { expect, it, onTestFinished } from "vitest";
import { actions } from "@/lib/classes/actions";
import { toolKey } from "@/lib/classes/lti/keys";
import { createCatalog } from "@/lib/classes/model/catalog";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { readers } from "@/lib/classes/testing";
import { openSession } from "@/lib/db/session";
import type { LineItem } from "../helpers/lms/column";
import type { LmsUser } from "../helpers/lms/course";
import { LtiPlatform } from "../helpers/lti-platform";
import { fixture } from "./release-files";
import {
  type Expected,
  loadSite,
  newSqlite,
  onEachProvider,
  openSite,
  setDate,
  signInAs,
} from "./released-site";

interface Recorded extends Expected {
  readonly lmsCourse: {
    readonly members: LmsUser[];
    readonly columns: (LineItem & { id: string; scores: Record<string, number> })[];
  };
}

it("leaves only the weighted total and a typed grade in the columns that 1.6 filled", async () => {
  const recorded = JSON.parse(fixture("v1.6", "sqlite-expected.json").toString()) as Recorded;
  const { members, columns } = recorded.lmsCourse;
  setDate(recorded.gradebook.now + 60_000);
  const target = newSqlite();
  await loadSite("v1.6", target);
  const db = await openSite(target);
  const teacher = {
    db,
    gradeKey: recorded.secrets.grade,
    catalog: createCatalog(recorded.lessons),
    ...readers,
    viewer: await signInAs(db, "grace@example.org"),
    classId: recorded.gradebook.class.id,
  };

  const keys = [(await toolKey(teacher)).publicJwk];
  const lms = await new LtiPlatform("moodle", "https://learn.example", async () => ({
    keys,
  })).start();
  onTestFinished(() => lms.close());
  lms.course.members.push(...members);
  for (const { scores, ...item } of columns) {
    const column = lms.course.addColumn(item);
    for (const [userId, scoreGiven] of Object.entries(scores)) {
      const timestamp = new Date(recorded.gradebook.now).toISOString();
      const progress = { activityProgress: "Completed", gradingProgress: "FullyGraded" };
      column.receive({
        userId,
        timestamp,
        ...progress,
        scoreGiven,
        scoreMaximum: item.scoreMaximum,
      });
    }
  }
  lms.course.columns.find(({ label }) => label === "Oral check")?.type("mira", 8);

  // The simulator has another port than it had then.
  const { origin } = new URL(columns[0]!.id);
  await db.ltiPlatform.updateMany({ data: lms.registration });
  await db.ltiCourse.updateMany({ data: { lineItemsUrl: lms.course.url("lineitems") } });
  await db.$executeRaw`UPDATE "LtiColumn" SET "url" = replace("url", ${origin}, ${lms.url})`;
  await db.$executeRaw`UPDATE "ClassMember" SET "ltiScores" = replace("ltiScores", ${origin}, ${lms.url})`;
  await actions["lms-grades"](teacher, {});

  const enrolled = (await getGradebook(teacher)).rows.filter(({ student }) => student.ltiUserId);
  const totals = Object.fromEntries(enrolled.map((row) => [row.student.ltiUserId, row.percent]));
  expect(lms.course.columns.map(({ label, scores }) => [label, scores])).toEqual([
    ["Build the work queue", {}],
    ["Write a control loop", {}],
    ["Connection refused", {}],
    ["Build the informer", {}],
    ["Oral check", { mira: 8 }],
    ["Midterm", {}],
    ["Weighted total", totals],
  ]);
});

onEachProvider((newTarget) => {
  it("remembers that a link's assignment had been deleted", async () => {
    const target = newTarget();
    await loadSite("v1.6", target);
    const session = await openSession(target, "write");
    await session.script(`
      DELETE FROM "Assignment" WHERE "item" = 'lab:workqueue';
      UPDATE "LtiColumn" SET "linked" = TRUE WHERE "resourceId" = 'lab:informer';`);
    await session.end(true);
    const db = await openSite(target);
    expect(await db.unassignedItem.findMany()).toMatchObject([{ item: "lab:workqueue" }]);
  });
});
