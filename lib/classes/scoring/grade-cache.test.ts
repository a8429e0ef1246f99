import { createHmac } from "node:crypto";
import { expect, it } from "vitest";
import { onSqlite } from "@/tests/helpers/databases";
import { recordPublished } from "../course/published";
import { attempt, enroll, newClass } from "../testing";
import { readGradeCaches } from "./grade-cache";

const databases = onSqlite();

it.each([2, 3])(
  "rebuilds a grade cache of format %i, and keeps its shares of the reference",
  async (format) => {
    const teacher = await newClass(await databases.fresh());
    const { db, gradeKey } = teacher;
    const student = await enroll(teacher);
    const userId = student.viewer.id;
    const id = await attempt(student, "2020-01-01", { "one.a": "" });
    function sealAsReleased(part: string, value: object): string {
      const json = JSON.stringify(value);
      const signed = `reconcile-transcript-${format} ${userId} ${part} ${json}`;
      return createHmac("sha256", gradeKey).update(signed).digest("hex") + json;
    }
    const attempts = sealAsReleased("attempts", [{ id, blocker: "one.a", referenceShare: 0.9 }]);
    const data = { stale: false, labs: sealAsReleased("labs", {}), attempts };
    await db.transcript.update({ where: { userId }, data });

    await recordPublished(teacher);
    expect(await db.transcript.count({ where: { stale: true } })).toBe(1);
    const site = { ...teacher, loadCodeMatcher: async () => () => [] };
    expect((await readGradeCaches(site, [userId], "attempts")).get(userId)).toMatchObject([
      { id, failures: [{ test: "one.a" }], referenceShare: 0.9 },
    ]);
  },
);
