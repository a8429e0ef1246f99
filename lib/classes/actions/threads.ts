/** Replies to threads, claims them and closes them. A request names each thread by one of its comments. */
import * as z from "zod";
import type { SourceFiles } from "@/lib/contract/report";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles, filesSchema, packFiles } from "@/lib/progress/files";
import {
  isStaff,
  type Membership,
  requireActive,
  requireMember,
  requireStaff,
  type Scope,
} from "../model/access";
import { loadAssignments } from "../model/assignments";
import { entriesThatAre } from "../model/entry-status";
import { unreadBy } from "../model/unread-comments";
import { groupIntoThreads, loadComments } from "../reports/threads";
import { cleanText, commentIdsSchema, requireWriter } from "./comments";
import { addNote } from "./notes";

const text = z.string().trim();

export const replySchema = z.object({
  commentId: z.string().max(200),
  text,
  /** The student's current code, which replaces that of their question. */
  files: filesSchema.optional(),
});
export const threadsSchema = z.object({ commentIds: commentIdsSchema });
export const answerSchema = threadsSchema.extend({ text, asNote: z.literal("on").optional() });
export const claimSchema = threadsSchema.extend({
  /** `take-over` also claims the threads that somebody else has. */
  change: z.enum(["claim", "take-over", "release"]),
});

/** A student finds only the comments on their own work. */
async function requireComments({ db, classId }: Scope, me: Membership, ids: readonly string[]) {
  const member = { classId, ...entriesThatAre.listed, ...(!isStaff(me) && { id: me.id }) };
  const comments = await db.lineComment.findMany({
    where: { id: { in: [...ids] }, member },
    include: { request: { omit: { files: true } } },
  });
  if (comments.length < new Set(ids).size) throw new Problem("not-found");
  return comments;
}

type Found = Awaited<ReturnType<typeof requireComments>>[number];

/** The columns that all comments of a thread share. */
function threadOf({ memberId, submissionId, requestId, runId, examId, taskId, file, line }: Found) {
  return { memberId, submissionId, requestId, runId, examId, taskId, file, line };
}

/** The columns of a reply to a comment. */
const replyTo = (comment: Found) => ({ ...threadOf(comment), answersUpTo: comment.createdAt });

/** Throws `question-taken` if a colleague has answered one of these threads, or closed or claimed it. */
async function requireUntaken(
  scope: Scope,
  comments: readonly Found[],
  mayBeClaimed = false,
): Promise<void> {
  const ids = new Set(comments.map(({ id }) => id));
  const memberIds = [...new Set(comments.map(({ memberId }) => memberId))];
  const all = await loadComments(scope, await loadAssignments(scope, scope.classId), { memberIds });
  const isTaken = groupIntoThreads(all).some(
    ({ comments: ofThread, waiting, claimedBy }) =>
      ofThread.some(({ id }) => ids.has(id)) &&
      (waiting.length === 0 ||
        (!mayBeClaimed && claimedBy !== null && claimedBy.id !== scope.viewer.id)),
  );
  if (isTaken) throw new Problem("question-taken");
}

const selectUpTo = (comment: Found) => ({
  ...threadOf(comment),
  createdAt: { lte: comment.createdAt },
});

/** Answering or closing a thread marks it as read up to that comment. */
async function markRead({ db }: Scope, me: Membership, comments: readonly Found[]): Promise<void> {
  for (const comment of comments) {
    const where = { AND: [selectUpTo(comment), unreadBy(me)] };
    await db.lineComment.updateMany({ where, data: { readAt: new Date() } });
  }
}

/** Other code may fail in another way, so the question loses its fingerprint. */
async function updateCode(
  { db }: Scope,
  requestId: string | null,
  code: SourceFiles,
): Promise<void> {
  checkFiles(code);
  const files = packFiles(code);
  const where = { id: requestId ?? "", files: { not: files } };
  await db.helpRequest.updateMany({ where, data: { files, fingerprint: "" } });
}

export async function reply(
  scope: Scope,
  input: z.infer<typeof replySchema>,
): Promise<{ id: string }> {
  const me = await requireWriter(scope);
  const comments = await requireComments(scope, me, [input.commentId]);
  const data = {
    ...replyTo(comments[0]!),
    authorId: scope.viewer.id,
    text: cleanText(input.text),
  };
  if (input.files && !isStaff(me)) await updateCode(scope, data.requestId, input.files);
  await markRead(scope, me, comments);
  return scope.db.lineComment.create({ data, select: { id: true } });
}

/** Sends one reply to each thread. With `asNote`, it also becomes a note on their failure. */
export async function answerTogether(
  scope: Scope,
  input: z.infer<typeof answerSchema>,
): Promise<void> {
  requireActive(await requireStaff(scope));
  const me = await requireMember(scope);
  const comments = await requireComments(scope, me, input.commentIds);
  await requireUntaken(scope, comments);
  const message = { authorId: scope.viewer.id, text: cleanText(input.text) };
  const { request } = comments[0]!;
  if (input.asNote && request?.test) {
    const { lab, test, fingerprint } = request;
    await addNote(scope, { lab, test, fingerprint, text: message.text });
  }
  const data = comments.map((each) => ({ ...replyTo(each), ...message }));
  await scope.db.lineComment.createMany({ data });
  await markRead(scope, me, comments);
}

/** Of two staff members who claim a thread at once, one gets `question-taken`. */
export async function claimThreads(
  scope: Scope,
  { commentIds, change }: z.infer<typeof claimSchema>,
): Promise<void> {
  requireActive(await requireStaff(scope));
  const { db, viewer } = scope;
  const comments = await requireComments(scope, await requireMember(scope), commentIds);
  const id = { in: commentIds };
  if (change === "release") {
    const where = { id, claimedById: viewer.id };
    await db.lineComment.updateMany({ where, data: { claimedById: null } });
    return;
  }

  await requireUntaken(scope, comments, change === "take-over");
  const isFree = { OR: [{ claimedById: null }, { claimedById: viewer.id }] };
  await db.$transaction(async (tx) => {
    const where = { id, ...(change === "claim" && isFree) };
    const { count } = await tx.lineComment.updateMany({ where, data: { claimedById: viewer.id } });
    if (count < comments.length) throw new Problem("question-taken");
  });
}

/** Closes threads at these comments. A later comment keeps its thread open. */
export async function closeThreads(
  scope: Scope,
  { commentIds }: z.infer<typeof threadsSchema>,
): Promise<void> {
  const { db } = scope;
  const me = await requireMember(scope);
  requireActive(me.class);
  const comments = await requireComments(scope, me, commentIds);
  const now = new Date();
  await db.lineComment.updateMany({ where: { id: { in: commentIds } }, data: { closedAt: now } });
  if (isStaff(me)) return markRead(scope, me, comments);
  // The staff need not read a question that its student has closed.
  for (const comment of comments) {
    const where = { ...selectUpTo(comment), readAt: null };
    await db.lineComment.updateMany({ where, data: { readAt: now } });
  }
}
