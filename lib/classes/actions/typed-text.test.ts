import { expect, it } from "vitest";
import { person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from ".";
import { joinClass } from "../members/join";
import { attempt, enroll, newClass } from "../testing";

const databases = onSqlite();

it("cleans a student ID that was pasted with invisible characters", async () => {
  const db = await databases.fresh();
  const teacher = await newClass(db);
  const viewer = await person(db);
  await joinClass(teacher, viewer, {
    code: teacher.code,
    name: "Ada",
    studentNumber: "\u202e２０\u200b27",
  });
  expect(await db.classMember.findMany({ where: { role: "student" } })).toMatchObject([
    { userId: viewer.id, studentNumber: "2027" },
  ]);
});

it("cleans replies and reasons, and keeps a reply's lines and indentation", async () => {
  const teacher = await newClass(await databases.fresh());
  const student = await enroll(teacher);
  const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
  const attemptId = await attempt(student, "2020-01-01");
  const comment = { attemptId, file: "queue.ts", line: 1, text: "Why?" };
  const { id: commentId } = await actions.comment(teacher, comment);
  const { id } = await actions.reply(student, { commentId, text: "\u202eSee:\r\n\r\n  f(\x1b)" });
  expect(await teacher.db.lineComment.findUnique({ where: { id } })).toMatchObject({
    text: "See:\n\n  f()",
  });
  await expect(actions.reply(student, { commentId, text: "\u200b\n\u3164" })).rejects.toMatchObject(
    {
      code: "comment-invalid",
    },
  );
  await actions.excuse(teacher, { assignmentId, memberId: student.memberId, reason: "\u202eIll" });
  expect(await teacher.db.adjustment.findMany()).toMatchObject([{ reason: "Ill" }]);
});
