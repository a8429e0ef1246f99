import { checkName } from "@/lib/i18n/names";
import { normalEmail } from "@/lib/auth/accounts";
import { audit } from "@/lib/auth/audit";
import { createResetLink, mailResetLink, type MailCourse } from "@/lib/auth/password-reset";
import { closeAccount } from "@/lib/classes/members/delete-account";
import { eraseRecords } from "@/lib/classes/members/erase";
import type { ClassSite } from "@/lib/classes/model/access";
import { environment } from "@/lib/config";
import { requireRole, type Role, type UserRow, type Viewer, viewerOf } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation, type Queryable } from "@/lib/db";
import { deleteCopies, purgeDeletedRows } from "@/lib/db/purge";
import { Problem } from "@/lib/i18n/problem";
import type { Actor } from "./actor";
import { type Paged, toPage, rowsOfPage } from "./paging";

export const roles = ["student", "instructor", "admin"] as const satisfies readonly Role[];

export interface ManagedUser extends Viewer {
  readonly disabled: boolean;
  /** Ms since the epoch. */
  readonly createdAt: number;
}

const managed = (user: UserRow): ManagedUser => ({
  ...viewerOf(user),
  disabled: user.disabledAt !== null,
  createdAt: user.createdAt.getTime(),
});

/** Accounts whose name or address contains the text, or whose role or id it is. */
export async function findUsers(
  db: Database,
  actor: Actor,
  search: string,
  page = 1,
): Promise<Paged<ManagedUser>> {
  requireRole(actor, "admin");
  const text = search.replaceAll("\0", "").trim();
  const pattern = `%${text.replace(/[!%_]/g, "!$&")}%`;
  const { skip, take } = rowsOfPage(page);
  // Prisma's `contains` ignores case on SQLite but not on PostgreSQL.
  const found = await db.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "User"
    WHERE LOWER("email" || ' ' || "name") LIKE LOWER(${pattern}) ESCAPE '!' OR "role" = ${text} OR "id" = ${text}
    ORDER BY "email" LIMIT ${take} OFFSET ${skip}`;
  const users = await db.user.findMany({
    where: { id: { in: found.map(({ id }) => id) } },
    orderBy: { email: "asc" },
  });
  return toPage(users.map(managed));
}

/** `who` is an id or an e-mail address, here and below. Throws `no-such-account`. */
export async function getUser(db: Database, actor: Actor, who: string) {
  const user = await target(db, actor, who);
  const where = { userId: user.id };
  const [submissions, passes] = await Promise.all([
    db.submission.count({ where }),
    db.labPass.count({ where }),
  ]);
  return { ...managed(user), submissions, passes };
}

/** Creates an account without a password, even when registration is closed. A reset link lets its owner in. */
export async function createUser(
  db: Database,
  actor: Actor,
  input: { email: string; name: string },
): Promise<ManagedUser> {
  requireRole(actor, "admin");
  const data = { email: normalEmail(input.email), name: checkName(input.name) };
  try {
    return await db.$transaction(async (tx) => {
      const user = await tx.user.create({ data });
      await audit(tx, actor, "create", { targetId: user.id });
      return managed(user);
    });
  } catch (error) {
    throw isUniqueViolation(error) ? new Problem("account-exists") : error;
  }
}

export function setRole(db: Database, actor: Actor, who: string, role: Role): Promise<void> {
  return changeOther(db, actor, who, async (tx, { id, role: before }) => {
    if (before === role) return;
    await tx.user.update({ where: { id }, data: { role } });
    // The token in the first start's log must not stay valid once there is an admin.
    if (role === "admin") await tx.adminToken.deleteMany({ where: { usedAt: null } });
    await audit(tx, actor, "role", { targetId: id, detail: `${before} → ${role}` });
  });
}

/**
 * Corrects the account's e-mail address, and ends its sessions and reset links. Returns the address
 * as it is stored. Throws `email-invalid` or `account-exists`.
 */
export async function setEmail(
  db: Database,
  actor: Actor,
  who: string,
  typed: string,
): Promise<string> {
  const email = normalEmail(typed);
  await changeOther(db, actor, who, async (tx, { id, email: before }) => {
    if (before === email) return;
    // No provider has verified the new address, so it must not link a sign-in to this account.
    const data = { email, emailVerified: null, sessionVersion: { increment: 1 } };
    await tx.user.update({ where: { id }, data });
    // A roster keeps an address that its instructor has entered, and lists no address twice.
    await tx.classMember.updateMany({
      where: { userId: id, email: before, class: { members: { none: { email } } } },
      data: { email },
    });
    await audit(tx, actor, "email", { targetId: id });
  }).catch((error: unknown) => {
    throw isUniqueViolation(error) ? new Problem("account-exists") : error;
  });
  return email;
}

/** A disabled account keeps its data, is signed out everywhere, and cannot sign in. */
export function setDisabled(
  db: Database,
  actor: Actor,
  who: string,
  disabled: boolean,
): Promise<void> {
  return changeOther(db, actor, who, async (tx, { id, disabledAt }) => {
    if ((disabledAt !== null) === disabled) return;
    await tx.user.update({
      where: { id },
      data: { disabledAt: disabled ? new Date() : null, sessionVersion: { increment: 1 } },
    });
    await audit(tx, actor, disabled ? "disable" : "enable", { targetId: id });
  });
}

/** Deletes the account and its data. Its classes keep their results. */
export async function deleteUser(site: ClassSite, actor: Actor, who: string): Promise<void> {
  const { id } = await findOther(site.db, actor, who);
  await closeAccount(site, actor, id);
}

/**
 * Deletes a person's account, their roster entries in every class, and their traces in the
 * database's files. Returns the other accounts that had such an entry. Throws `nobody-to-erase`.
 */
export async function erasePerson(
  db: Database,
  actor: Actor,
  who: string,
): Promise<{ otherAccounts: readonly string[] }> {
  const { wasFound, otherAccounts } = await db.$transaction(async (tx) => {
    const user = await findUser(tx, actor, who);
    if (user?.id === actor.id) throw new Problem("own-account");
    return eraseRecords(tx, actor, user?.email ?? normalEmail(who), user?.id);
  });
  // A mistyped address must not cost the host a copy.
  if (wasFound) deleteCopies(db);
  // Also without a row: the person may have deleted their account, or an erasure was interrupted.
  await purgeDeletedRows(db);
  if (!wasFound) throw new Problem("nobody-to-erase");
  return { otherAccounts };
}

/** Returns the path of a new password reset link, and mails the link if asked to. */
export async function issueResetLink(
  db: Database,
  actor: Actor,
  who: string,
  { mail = false, course }: { mail?: boolean | undefined; course?: MailCourse | undefined } = {},
): Promise<string> {
  const user = await target(db, actor, who);
  if (user.disabledAt) throw new Problem("account-disabled");
  const link = await db.$transaction(async (tx) => {
    await audit(tx, actor, "reset-link", { targetId: user.id });
    return createResetLink(tx, user);
  });
  if (mail) await mailResetLink(user, link, environment(), course);
  return link;
}

function findUser(db: Queryable, actor: Actor, who: string): Promise<UserRow | null> {
  requireRole(actor, "admin");
  return db.user.findFirst({ where: { OR: [{ id: who }, { email: who.trim().toLowerCase() }] } });
}

async function target(db: Queryable, actor: Actor, who: string): Promise<UserRow> {
  const user = await findUser(db, actor, who);
  if (!user) throw new Problem("no-such-account");
  return user;
}

/** Admins cannot lock themselves out with a wrong click. */
async function findOther(db: Queryable, actor: Actor, who: string): Promise<UserRow> {
  const user = await target(db, actor, who);
  if (user.id === actor.id) throw new Problem("own-account");
  return user;
}

function changeOther(
  db: Database,
  actor: Actor,
  who: string,
  change: (tx: Queryable, user: UserRow) => Promise<void>,
): Promise<void> {
  return db.$transaction(async (tx) => change(tx, await findOther(tx, actor, who)));
}
