import * as z from "zod";
import type { Report } from "@/lib/contract/report";
import { Problem } from "@/lib/i18n/problem";
import { unpackFiles } from "@/lib/progress/files";
import { requireEditable, requireMember, requireStudent, type Scope } from "../access";
import { getStudentRecord } from "../gradebook/student-record";

/** A verified attempt at a lab that this class has assigned to its author. */
export async function getAttempt(scope: Scope, id: string) {
  const { db } = scope;
  await requireMember(scope);
  const row = await db.submission.findUnique({ where: { id }, include: { grade: true } });
  if (!row?.grade) throw new Problem("not-found");
  const { student } = await requireStudent(scope, { userId: row.userId });
  const record = await getStudentRecord(scope, student.id);
  const history = record.attempts.filter(({ lab }) => lab === row.lab);
  const index = history.findIndex((each) => each.id === id);
  const [attempt, before] = [history[index], history[index - 1]];
  if (!attempt) throw new Problem("not-found");
  const previous = before && (await db.submission.findUnique({ where: { id: before.id } }));
  return {
    student,
    attempt,
    history,
    files: unpackFiles(row.files),
    report: JSON.parse(row.grade.report) as Report,
    previousFiles: previous ? unpackFiles(previous.files) : undefined,
    comments: record.comments.filter(({ submissionId }) => submissionId === id),
  };
}

export const commentSchema = z.object({
  attemptId: z.string(),
  file: z.string(),
  line: z.coerce.number(),
  text: z.string().trim(),
});

export async function addComment(
  scope: Scope,
  { attemptId, file, line, text }: z.infer<typeof commentSchema>,
) {
  await requireEditable(scope);
  const { student, files } = await getAttempt(scope, attemptId);
  const lines = Object.hasOwn(files, file) ? files[file]?.split("\n") : undefined;
  if (lines?.[line - 1] === undefined || text === "" || text.length > 4000)
    throw new Problem("comment-invalid");
  return scope.db.lineComment.create({
    data: {
      memberId: student.id,
      submissionId: attemptId,
      authorId: scope.viewer.id,
      file,
      line,
      text,
    },
    select: { id: true },
  });
}

export async function deleteComment(scope: Scope, input: { commentId: string }): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const { count } = await scope.db.lineComment.deleteMany({
    where: { id: input.commentId, member: { classId } },
  });
  if (count === 0) throw new Problem("not-found");
}

/** Only touches comments that are addressed to the viewer. */
export async function markCommentsRead(scope: Scope, input: { attemptId: string }): Promise<void> {
  const { id: memberId } = await requireMember(scope);
  await scope.db.lineComment.updateMany({
    where: { memberId, submissionId: input.attemptId, readAt: null },
    data: { readAt: new Date() },
  });
}
