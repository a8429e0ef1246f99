/** Lists the comments on students' work, and finds the page that shows each. */
import { groups, max } from "d3-array";
import { requireStudent, type Scope } from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { examIdOf, labIdOf } from "../model/kinds";
import { unlessSitting } from "../secrecy/access";
import { type CommentFilter, loadCommentRows } from "./comment-rows";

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

/** Lists the comments on a student's work, or on one piece of it, oldest first. Students can list only their own. */
export async function listComments(
  scope: Scope,
  only: Partial<Subject> & Pick<Subject, "memberId">,
) {
  await requireStudent(scope, { id: only.memberId });
  const assignments = await loadAssignments(scope, scope.classId);
  const comments = await loadComments(scope, assignments, { memberIds: [only.memberId] });
  const keys = Object.keys(only) as (keyof Subject)[];
  return comments.filter((comment) => keys.every((key) => comment[key] === only[key]));
}

/** Loads the comments on assigned work, each with that work's title. The caller has checked access. */
export async function loadComments(
  scope: Scope,
  assignments: readonly Assignment[],
  filter: CommentFilter,
) {
  const { db, classId, catalog, viewer } = scope;
  const rows = await loadCommentRows(db, classId, filter);
  const isOwn = rows.some(({ member }) => member.userId === viewer.id);
  const readable = isOwn ? await unlessSitting(scope, viewer, rows) : rows;
  return readable.flatMap((comment) => {
    const { lab, examId, missionAssignmentId, member } = comment;
    function isCommentedWork(work: Assignment): boolean {
      if (lab) return labIdOf(work) === lab;
      return examId ? examIdOf(work) === examId : work.id === missionAssignmentId;
    }
    const assignment = assignments.find((each) => isCommentedWork(each) && appliesTo(each, member));
    if (!assignment) return [];
    // An attempt belongs to the whole lab, also if only one of its stages is assigned.
    const { title } = catalog.labs.get(lab ?? "") ?? assignment;
    return { ...comment, title };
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
