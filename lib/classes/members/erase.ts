/** Erases a person: their account, and all that any class has about them. */
import { audit } from "@/lib/auth/audit";
import type { Prisma, Queryable } from "@/lib/db";
import { addEntry } from "../history/entries";
import { entriesThatAre } from "../model/entry-status";
import { type Actor, deleteUserRow, refuseDuringExam } from "./delete-account";
import { readMatchRecord } from "./match-record";

export interface Erased {
  /** False if neither an account nor a roster had the person. */
  readonly wasFound: boolean;
  /** The addresses of other accounts that had one of the erased entries. They stay. */
  readonly otherAccounts: readonly string[];
}

/** Throws `deletion-during-exam`. */
export async function eraseRecords(
  tx: Queryable,
  actor: Actor,
  email: string,
  userId: string | undefined,
): Promise<Erased> {
  if (userId) await refuseDuringExam(tx, userId);
  const where = await selectEntries(tx, email, userId);
  const entries = await tx.classMember.findMany({ where, include: { user: true } });

  const listed = entries.filter(({ removedAt }) => removedAt === null);
  for (const classId of new Set(listed.map((entry) => entry.classId)))
    await addEntry(tx, { classId }, { kind: "account-deleted" });
  await eraseLmsTraces(tx, email, entries);
  await tx.classMember.deleteMany({ where: { id: { in: entries.map(({ id }) => id) } } });
  // The account that had an entry may stay, but not the code of that entry's questions.
  await tx.helpRequest.deleteMany({ where: { comments: { none: {} } } });

  if (userId) await deleteUserRow(tx, actor, userId);
  else if (entries.length > 0) await audit(tx, actor, "erase-results");
  const others = entries.flatMap(({ user }) => (user && user.id !== userId ? user.email : []));
  return {
    wasFound: userId !== undefined || entries.length > 0,
    otherAccounts: [...new Set(others)],
  };
}

/** A roster often has another address than the account, and a match says that both are one person's. */
async function selectEntries(
  tx: Queryable,
  email: string,
  userId: string | undefined,
): Promise<Prisma.ClassMemberWhereInput> {
  const matches = await tx.seatMatch.findMany({
    where: { record: { contains: JSON.stringify(email) } },
    include: { change: true },
  });
  const ofDeletedAccount = matches
    .filter(({ record }) => readMatchRecord(record).ownEntry?.email === email)
    .flatMap(({ change }) => change.memberId ?? []);
  const own: Prisma.ClassMemberWhereInput[] = [
    { email },
    { id: { in: ofDeletedAccount }, userId: null },
    ...(userId ? [{ userId }] : []),
  ];

  const confirmed = await tx.classMember.findMany({
    where: { OR: own, ...entriesThatAre.confirmed, email: { not: "" } },
  });
  return { OR: [...own, { userId: null, email: { in: confirmed.map((each) => each.email) } }] };
}

/** A launch's ticket has the person's details, and the error of a course may name a student. */
async function eraseLmsTraces(
  tx: Queryable,
  email: string,
  entries: readonly { readonly id: string; readonly ltiUserId: string | null }[],
): Promise<void> {
  const ids = entries.flatMap(({ ltiUserId }) => ltiUserId ?? []);
  const texts = [JSON.stringify(email), ...ids.map((id) => `"ltiUserId":${JSON.stringify(id)}`)];
  await tx.ltiTicket.deleteMany({
    where: { OR: texts.map((text) => ({ data: { contains: text } })) },
  });

  const members = { some: { id: { in: entries.map(({ id }) => id) } } };
  await tx.ltiCourse.updateMany({ where: { class: { members } }, data: { error: null } });
}
