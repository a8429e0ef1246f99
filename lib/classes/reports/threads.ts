/** Lists the comments on students' work, and finds the page that shows each. */
import { requireStaff, requireStudent, type Scope } from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { examIdOf, labIdOf } from "../model/kinds";

/** The work that a comment is about. Exactly one of the last three ids is set. */
interface Subject {
  readonly memberId: string;
  readonly submissionId: string | null;
  readonly runId: string | null;
  readonly examId: string | null;
}

/** The page that shows a comment, below its class's path. */
export const commentPath = ({ memberId, submissionId, runId, examId }: Subject): string =>
  examId ? `/exams/${examId}/students/${memberId}` : `/attempts/${submissionId ?? runId}`;

/**
 * A query filter that leaves out the comments on other labs, whose attempts have no page in the
 * class.
 */
export const onAssignedWork = (labs: string[]) => ({
  OR: [{ submissionId: null }, { submission: { lab: { in: labs } } }],
});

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
  { db, classId, catalog }: Scope,
  assignments: readonly Assignment[],
  only: Partial<Subject>,
) {
  const rows = await db.lineComment.findMany({
    where: { member: { classId, ...entriesThatAre.listed }, ...only },
    include: {
      author: { select: { name: true } },
      member: { select: { id: true, name: true, section: true, userId: true, leftAt: true } },
      submission: { select: { lab: true } },
      run: { select: { draw: { select: { assignmentId: true } } } },
    },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  return rows.flatMap(({ submission, run, ...comment }) => {
    function isCommentedWork(work: Assignment): boolean {
      if (submission) return labIdOf(work) === submission.lab;
      const isItsExam = comment.examId !== null && examIdOf(work) === comment.examId;
      const isItsMission = run !== null && work.id === run.draw.assignmentId;
      return isItsExam || isItsMission;
    }
    const assignment = assignments.find(
      (each) => appliesTo(each, comment.member) && isCommentedWork(each),
    );
    if (!assignment) return [];
    // An attempt belongs to the whole lab, also if only one of its stages is assigned.
    const lab = submission ? catalog.labs.get(submission.lab) : undefined;
    const { title } = lab ?? assignment;
    return { ...comment, title, isByStudent: comment.authorId === comment.member.userId };
  });
}

export type Comment = Awaited<ReturnType<typeof listComments>>[number];

/** The last comment of each thread that ends with a student's, newest first. */
export async function listUnansweredComments(scope: Scope): Promise<Comment[]> {
  const comments = await listComments(scope);
  // The comments are in order, so the last one of a thread replaces the others.
  const lastByThread = new Map(
    comments.map((each) => [[commentPath(each), each.file, each.line].join(), each]),
  );
  return [...lastByThread.values()]
    .filter(({ isByStudent, member }) => isByStudent && !member.leftAt)
    .sort((a, b) => Number(b.createdAt) - Number(a.createdAt));
}
