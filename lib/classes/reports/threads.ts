/** Lists the comments on students' work, and finds the page that shows each. */
import { groups, max } from "d3-array";
import type { Prisma } from "@/lib/db";
import { requireStaff, requireStudent, type Scope } from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { examIdOf, labIdOf } from "../model/kinds";
import { unlessSitting } from "../secrecy/access";

/** The work that a comment is about. Exactly one of the last four ids is set. */
interface Subject {
  readonly memberId: string;
  readonly submissionId: string | null;
  readonly requestId: string | null;
  readonly runId: string | null;
  readonly examId: string | null;
}

/** The page that shows a comment, below its class's path. */
export function commentPath({ memberId, submissionId, requestId, runId, examId }: Subject): string {
  if (requestId) return `/questions/${requestId}`;
  return examId ? `/exams/${examId}/students/${memberId}` : `/attempts/${submissionId ?? runId}`;
}

/**
 * Lists comments, oldest first, each with the title of its work. Students can list only their own.
 */
export async function listComments(scope: Scope, only: Partial<Subject> = {}) {
  if (only.memberId) await requireStudent(scope, { id: only.memberId });
  else await requireStaff(scope);
  return loadComments(scope, await loadAssignments(scope, scope.classId), only);
}

/** Like {@link listComments}, for a caller that has checked access and has the class's assignments. */
export async function loadComments(
  scope: Scope,
  assignments: readonly Assignment[],
  only: Prisma.LineCommentWhereInput,
) {
  const { db, classId, catalog, viewer } = scope;
  const rows = await db.lineComment.findMany({
    where: { AND: [{ member: { classId, ...entriesThatAre.listed } }, only] },
    include: {
      author: { select: { name: true } },
      member: { select: { id: true, name: true, section: true, userId: true, leftAt: true } },
      claimedBy: { select: { id: true, name: true } },
      submission: { select: { lab: true } },
      request: { select: { lab: true, test: true, fingerprint: true } },
      task: { select: { position: true } },
      run: { select: { draw: { select: { assignmentId: true } } } },
    },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  const isOwn = rows.some(({ member }) => member.userId === viewer.id);
  const readable = isOwn ? await unlessSitting(scope, viewer, rows) : rows;
  return readable.flatMap(({ submission, run, ...comment }) => {
    const lab = (submission ?? comment.request)?.lab;
    function isCommentedWork(work: Assignment): boolean {
      if (lab) return labIdOf(work) === lab;
      const isItsExam = comment.examId !== null && examIdOf(work) === comment.examId;
      const isItsMission = run !== null && work.id === run.draw.assignmentId;
      return isItsExam || isItsMission;
    }
    const assignment = assignments.find(
      (each) => isCommentedWork(each) && appliesTo(each, comment.member),
    );
    if (!assignment) return [];
    // An attempt belongs to the whole lab, also if only one of its stages is assigned.
    const { title } = catalog.labs.get(lab ?? "") ?? assignment;
    return { ...comment, title, isByStudent: comment.authorId === comment.member.userId };
  });
}

export type Comment = Awaited<ReturnType<typeof listComments>>[number];

export interface Conversation {
  readonly comments: readonly Comment[];
  readonly last: Comment;
  /** The student's comments that wait for a reply. An answered or closed thread has none. */
  readonly waiting: readonly Comment[];
  /** The staff member who has claimed them. */
  readonly claimedBy: Comment["claimedBy"];
}

/** @param comments those of one thread, oldest first. There is at least one */
function describeThread(comments: readonly Comment[]): Conversation {
  const sinceClosing = comments.slice(comments.findLastIndex(({ closedAt }) => closedAt) + 1);
  const answeredUpTo = max(sinceClosing, ({ isByStudent, answersUpTo, createdAt }) =>
    isByStudent ? undefined : (answersUpTo ?? createdAt),
  );
  const waiting = sinceClosing.filter(
    ({ isByStudent, createdAt }) => isByStudent && !(answeredUpTo && createdAt <= answeredUpTo),
  );
  const claimedBy = waiting.find((each) => each.claimedBy)?.claimedBy ?? null;
  return { comments, last: comments.at(-1)!, waiting, claimedBy };
}

/** @param comments oldest first */
export function groupIntoThreads(comments: readonly Comment[]): Conversation[] {
  const keyOf = (each: Comment): string =>
    [commentPath(each), each.taskId, each.file, each.line].join();
  return groups(comments, keyOf).map(([, ofThread]) => describeThread(ofThread));
}
