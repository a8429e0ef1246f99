/**
 * `v0.2/` holds two sites that ran commit fc22650a. Never regenerate these files: every
 * release has to open exactly these.
 */
import { expect } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import type { DatabaseTarget } from "@/lib/db/client";
import { openSession } from "@/lib/db/session";
import { withRecordedTitles } from "./released-report";
import { asJson, describeRelease, type Expected } from "./released-site";

async function expectScores(teacher: Scope, expected: Expected): Promise<void> {
  const book = await getGradebook(teacher);
  // An assignment's column in the LMS has moved to a table of its own.
  const assignments = expected.gradebook.assignments.map((each) => ({
    ...each,
    ltiLineItem: undefined,
  }));
  expect(asJson(withRecordedTitles(book))).toMatchObject({
    ...expected.gradebook,
    assignments: asJson(assignments),
    now: expect.any(Number),
  });
  // Two days late; on time thanks to an extension; never joined.
  expect(book.rows.map(({ total }) => total)).toEqual([16, 25, 0]);
}

const column = "https://lms.example.org/lineitems/7?type_id=1";

/** Connects the class to an LMS course, as the second release stored that. */
async function addRows(target: DatabaseTarget, expected: Expected) {
  const classId = expected.gradebook.class.id;
  const [lab] = expected.gradebook.assignments.filter(({ points }) => points > 0);
  const session = await openSession(target, "write");
  await session.script(`
    INSERT INTO "LtiCourse" ("classId", "platformId", "contextId", "title")
      SELECT '${classId}', "id", '2', 'CS 425' FROM "LtiPlatform";
    UPDATE "Assignment" SET "ltiLineItem" = '${column}' WHERE "id" = '${lab?.id}';
    INSERT INTO "Class" ("id", "name", "timeZone", "code") VALUES ('other', 'Other', 'UTC', 'other');
    INSERT INTO "LtiCourse" ("classId", "platformId", "contextId", "title")
      SELECT 'other', "id", '3', 'CS 426' FROM "LtiPlatform";
    INSERT INTO "ClassMember" ("id", "classId", "name", "ltiUserId") VALUES ('entry', 'other', 'Ada', '17');`);
  await session.end(true);
  return async ({ db }: Scope): Promise<void> => {
    const include = { columns: true, enrollments: true };
    expect(await db.ltiCourse.findMany({ include, orderBy: { title: "asc" } })).toMatchObject([
      {
        classId,
        columns: [
          { url: column, resourceId: lab?.item, points: lab?.points, createdAt: expect.any(Date) },
        ],
        enrollments: [],
      },
      { classId: "other", columns: [], enrollments: [{ memberId: "entry" }] },
    ]);
  };
}

describeRelease({ folder: "v0.2", expectScores, addRows });
