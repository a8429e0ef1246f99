import { hash, randomBytes } from "node:crypto";
import { environment } from "@/lib/config";
import type { Database, Queryable } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import { localeAmong, locales, type Languages, type Locale } from "@/lib/i18n/locales";
import * as account from "@/lib/i18n/messages/account";
import { Problem } from "@/lib/i18n/problem";
import { audit } from "./audit";
import { checkNewPassword, hashPassword } from "./password";
import { countAttempt, forgetAttempts, limits } from "./rate-limit";
import { type MailSettings, sendMail } from "./send-mail";
import { type UserRow, type Viewer, viewerOf } from "./viewer";

const validMs = 24 * 60 * 60_000;
const digest = (token: string) => hash("sha256", token, "base64url");

/** The course that an e-mail comes from. */
export interface MailCourse {
  readonly languages: Languages;
  /** Its own name, if it has one. */
  readonly names?: Partial<Record<Locale, string>>;
}

/** The path of a new link that sets the account's password. The token is in the fragment, which no proxy logs. */
export async function createResetLink(db: Queryable, user: UserRow): Promise<string> {
  const token = randomBytes(32).toString("base64url");
  await db.passwordReset.deleteMany({ where: { userId: user.id, expiresAt: { lt: new Date() } } });
  await db.passwordReset.create({
    data: {
      tokenHash: digest(token),
      userId: user.id,
      sessionVersion: user.sessionVersion,
      expiresAt: new Date(Date.now() + validMs),
    },
  });
  return `/${viewerOf(user).locale}/reset-password#${token}`;
}

/** Sends a link to the account's owner. Its host comes from the settings, never from a request. Throws `mail-failed`. */
export async function mailResetLink(
  user: UserRow,
  link: string,
  env: MailSettings = environment(),
  { languages, names }: MailCourse = { languages: locales },
): Promise<void> {
  const locale = localeAmong(languages, user.locale);
  const { subject, courseSubject, body } = account[locale].reset.mail;
  const name = names?.[locale];
  await sendMail(env, user.email, {
    subject: name ? fill(courseSubject, { name }) : subject,
    text: fill(body, { link: new URL(link, env.NEXTAUTH_URL).href }),
  });
}

/**
 * "I forgot my password." Resolves before the account is looked up, so neither the answer nor its
 * timing reveals who has one. `sent` resolves when the rest is done.
 */
export async function requestReset(
  db: Database,
  typed: string,
  address: string,
  env: MailSettings = environment(),
  course?: MailCourse,
): Promise<{ sent: Promise<void> }> {
  if (!env.SMTP_URL) throw new Problem("mail-off");
  const email = typed.trim().toLowerCase();
  if (!email.includes("@")) throw new Problem("email-invalid");
  await countAttempt(db, limits.resetAddress, address);
  await countAttempt(db, limits.resetTarget, email);
  const send = async () => {
    const user = await db.user.findUnique({ where: { email } });
    if (user && !user.disabledAt)
      await mailResetLink(user, await createResetLink(db, user), env, course);
  };
  return {
    sent: send().catch((error: unknown) => console.warn("A reset link was not sent:", error)),
  };
}

/** The account whose password a link sets. Throws `reset-link-invalid`. */
export async function findLinkOwner(
  db: Database,
  token: string,
  now = new Date(),
): Promise<UserRow> {
  const link = await db.passwordReset.findUnique({
    where: { tokenHash: digest(token) },
    include: { user: true },
  });
  if (!link || link.expiresAt <= now || link.sessionVersion !== link.user.sessionVersion)
    throw new Problem("reset-link-invalid");
  return link.user;
}

/** Sets the password, and ends all sessions and links of the account. Throws `reset-link-invalid`. */
export async function resetPassword(
  db: Database,
  token: string,
  password: string,
  now = new Date(),
): Promise<Viewer> {
  const user = await findLinkOwner(db, token, now);
  const { sessionVersion } = user;
  checkNewPassword(password, user.email);
  const passwordHash = await hashPassword(password);
  await db.$transaction(async (tx) => {
    const { count } = await tx.user.updateMany({
      where: { id: user.id, sessionVersion, disabledAt: null },
      data: { passwordHash, sessionVersion: { increment: 1 } },
    });
    if (count !== 1) throw new Problem("reset-link-invalid");
    await tx.passwordReset.deleteMany({ where: { userId: user.id } });
    await audit(tx, user, "password-reset", { targetId: user.id });
  });
  await forgetAttempts(db, limits.signInTarget, user.email);
  await forgetAttempts(db, limits.passwordCheck, user.id);
  return viewerOf({ ...user, passwordHash });
}
