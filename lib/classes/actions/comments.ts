/**
 * Handles the comments on the work of a student. Comments form a thread, which is about one
 * line of a lab's code, one question from a lab, one attempt at a mission, or one student's exam.
 * The student and the staff can both start a thread.
 */
import * as z from "zod";
import { countAttempt } from "@/lib/auth/rate-limit";
import { visibleLines } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import {
  isStaff,
  type Membership,
  requireActive,
  requireMember,
  type Scope,
} from "../model/access";
import { isExam } from "../model/kinds";
import { unreadBy } from "../model/unread-comments";
import { getAttempt } from "../reports/attempts";
import { findRun, type RunDetail } from "../reports/missions";
import { classHelp, requireOpen } from "../secrecy/access";
import { requireExamOf } from "../work/exam-results";

const id = z.string().max(200);
const text = z.string().trim();
const attempt = z.object({ attemptId: id });
const examResult = z.object({ examId: id, memberId: id });

export const commentIdsSchema = z.array(id).min(1).max(500);
export const readSchema = z.union([
  attempt,
  examResult,
  z.object({ commentIds: commentIdsSchema }),
]);
export const commentSchema = z.union([
  attempt.extend({ text, file: z.string().default(""), line: z.coerce.number().default(0) }),
  examResult.extend({ text, taskId: id.optional() }),
]);
type CommentInput = z.infer<typeof commentSchema>;

const maxTextLength = 4000;
const studentCommentLimit = { name: "class-reply", attempts: 100, windowMs: 15 * 60_000 };

/**
 * Returns the database fields that identify a new comment's thread. Students may comment only on
 * their own work.
 */
async function requireThread(scope: Scope, input: CommentInput) {
  if ("examId" in input) {
    const { student } = await requireExamOf(scope, input.examId, input.memberId);
    const { examId, taskId = "" } = input;
    const task = await scope.db.examTask.findFirst({ where: { id: taskId, examId } });
    return { memberId: student.id, examId, taskId: task?.id };
  }
  const { attemptId, file, line } = input;
  const run = await findRun(scope, attemptId);
  if (run) return threadOfRun(run);
  const { student, files } = await getAttempt(scope, attemptId);
  const lines = Object.hasOwn(files, file) ? files[file]?.split("\n") : undefined;
  const lineExists = lines?.[line - 1] !== undefined;
  if (!lineExists) throw new Problem("comment-invalid");
  return { memberId: student.id, submissionId: attemptId, file, line };
}

/**
 * Returns the thread for a run, which is an attempt at a mission. A run in an exam uses the exam's
 * thread, because the student can read that thread even while the run itself is hidden from them.
 */
export function threadOfRun({ student, assignment, run }: RunDetail): Thread {
  const memberId = student.id;
  return isExam(assignment) ? { memberId, examId: assignment.exam } : { memberId, runId: run.id };
}

export type Thread = { memberId: string } & (
  { examId: string } | { runId: string } | { requestId: string }
);

/** Returns the text to store, or throws `comment-invalid`. */
export function cleanText(typed: string): string {
  const visible = typed.length > maxTextLength ? "" : visibleLines(typed);
  if (visible === "") throw new Problem("comment-invalid");
  return visible;
}

/** Returns the viewer's roster entry if they may write a comment now. */
export async function requireWriter(scope: Scope): Promise<Membership> {
  const me = await requireMember(scope);
  requireActive(me.class);
  if (isStaff(me)) return me;
  await requireOpen(scope, scope.viewer, classHelp);
  await countAttempt(scope.db, studentCommentLimit, scope.viewer.id);
  return me;
}

export async function addComment(scope: Scope, input: CommentInput): Promise<{ id: string }> {
  await requireWriter(scope);
  const thread = await requireThread(scope, input);
  return scope.db.lineComment.create({
    data: { ...thread, authorId: scope.viewer.id, text: cleanText(input.text) },
    select: { id: true },
  });
}

/** An instructor can delete any comment of the class, and everyone else their own. */
export async function deleteComment(scope: Scope, input: { commentId: string }): Promise<void> {
  const { classId, role, class: classRow } = await requireMember(scope);
  requireActive(classRow);
  // Prisma ignores a filter that is undefined, so an instructor's query matches every author.
  const authorId = role === "instructor" ? undefined : scope.viewer.id;
  const { count } = await scope.db.lineComment.deleteMany({
    where: { id: input.commentId, authorId, member: { classId } },
  });
  if (count === 0) throw new Problem("not-found");
  // The code goes with the last comment about it.
  await scope.db.helpRequest.deleteMany({ where: { classId, comments: { none: {} } } });
}

function selectComments(input: z.infer<typeof readSchema>) {
  if ("commentIds" in input) return { id: { in: input.commentIds } };
  if ("examId" in input) return input;
  return { OR: [{ submissionId: input.attemptId }, { runId: input.attemptId }] };
}

/** Marks comments as read, if they are addressed to the viewer. */
export async function markCommentsRead(
  scope: Scope,
  input: z.infer<typeof readSchema>,
): Promise<void> {
  await scope.db.lineComment.updateMany({
    where: { AND: [unreadBy(await requireMember(scope)), selectComments(input)] },
    data: { readAt: new Date() },
  });
}
