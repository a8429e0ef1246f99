/** Reads a class's comments in one statement. Prisma's relations take five times as long for a full queue. */
import * as z from "zod";
import type { Database } from "@/lib/db";
import { listOf, nothing, sql } from "@/lib/db/sql";

export interface CommentFilter {
  /** At least one. */
  readonly memberIds?: readonly string[] | undefined;
  readonly userId?: string;
  /** Only the comments on this lab's submissions and questions. */
  readonly lab?: string;
  readonly isUnread?: true;
  /** Only the comments on questions from a lab that were asked from this time on. */
  readonly askedSince?: Date;
}

const text = z.string();
const optional = text.nullable();
const time = z.date().nullable();

const commentRow = z.object({
  id: text,
  memberId: text,
  submissionId: optional,
  requestId: optional,
  runId: optional,
  examId: optional,
  taskId: optional,
  authorId: text,
  file: text,
  line: z.number(),
  text,
  createdAt: z.date(),
  readAt: time,
  answersUpTo: time,
  closedAt: time,
  claimedById: optional,
  authorName: text,
  claimerName: optional,
  memberName: text,
  section: text,
  userId: optional,
  leftAt: time,
  submittedLab: optional,
  askedLab: optional,
  test: optional,
  fingerprint: optional,
  position: z.number().nullable(),
  missionAssignmentId: optional,
});

/** The comments on the work of a class's listed students, oldest first. */
export async function loadCommentRows(db: Database, classId: string, filter: CommentFilter) {
  const { memberIds, userId, lab, isUnread, askedSince } = filter;
  const rows = await db.$sql.rows(
    commentRow,
    sql`
    SELECT c."id", c."memberId", c."submissionId", c."requestId", c."runId", c."examId", c."taskId",
      c."authorId", c."file", c."line", c."text", c."createdAt", c."readAt", c."answersUpTo",
      c."closedAt", c."claimedById", author."name" AS "authorName", claimer."name" AS "claimerName",
      entry."name" AS "memberName", entry."section", entry."userId", entry."leftAt",
      s."lab" AS "submittedLab", r."lab" AS "askedLab", r."test", r."fingerprint", task."position",
      draw."assignmentId" AS "missionAssignmentId"
    FROM "ClassMember" entry
    JOIN "LineComment" c ON c."memberId" = entry."id"
    JOIN "User" author ON author."id" = c."authorId"
    LEFT JOIN "User" claimer ON claimer."id" = c."claimedById"
    LEFT JOIN "Submission" s ON s."id" = c."submissionId"
    LEFT JOIN "HelpRequest" r ON r."id" = c."requestId"
    LEFT JOIN "ExamTask" task ON task."id" = c."taskId"
    LEFT JOIN "MissionRun" run ON run."id" = c."runId"
    LEFT JOIN "Draw" draw ON draw."id" = run."drawId"
    WHERE entry."classId" = ${classId} AND entry."removedAt" IS NULL
      ${memberIds ? sql`AND entry."id" IN ${listOf(memberIds)}` : nothing}
      ${userId ? sql`AND entry."userId" = ${userId}` : nothing}
      ${lab ? sql`AND ${lab} IN (s."lab", r."lab")` : nothing}
      ${isUnread ? sql`AND c."readAt" IS NULL` : nothing}
      ${askedSince ? sql`AND r."createdAt" >= ${askedSince}` : nothing}
    ORDER BY c."createdAt", c."id"`,
  );
  return rows.map(nest);
}

function nest(row: z.infer<typeof commentRow>) {
  const { authorName, claimerName, memberName, section, userId, leftAt, ...rest } = row;
  const { submittedLab, askedLab, test, fingerprint, position, ...comment } = rest;
  const { memberId, claimedById } = comment;
  return {
    ...comment,
    lab: submittedLab ?? askedLab,
    isByStudent: comment.authorId === userId,
    author: { name: authorName },
    member: { id: memberId, name: memberName, section, userId, leftAt },
    claimedBy: claimedById === null ? null : { id: claimedById, name: claimerName ?? "" },
    request:
      askedLab === null
        ? null
        : { lab: askedLab, test: test ?? "", fingerprint: fingerprint ?? "" },
    task: position === null ? null : { position },
  };
}
