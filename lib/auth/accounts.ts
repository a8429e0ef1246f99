import * as z from "zod";
import { checkName } from "@/lib/i18n/names";
import { type Database, isUniqueViolation } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { isLocale } from "@/lib/i18n/locales";
import { Problem } from "@/lib/i18n/problem";
import { useAdminToken } from "./admin-token";
import {
  checkNewPassword,
  hashPassword,
  isOutdated,
  passwordLength,
  verifyPassword,
} from "./password";
import {
  countAttempt,
  countGuess,
  forgetAttempts,
  forgetGuesses,
  forgetOneAttempt,
  limits,
} from "./rate-limit";
import { checkRegistration } from "./registration";
import { type UserRow, type Viewer, viewerOf } from "./viewer";

export interface SignUp {
  readonly email: string;
  readonly password: string;
  readonly name: string;
  readonly locale?: string | undefined;
  /** The one-time token of the first admin. */
  readonly adminToken?: string | undefined;
}

const emailSchema = z.email().max(254);

/** Lower case and trimmed; throws `email-invalid`. */
export function normalEmail(email: string): string {
  const parsed = emailSchema.safeParse(email.trim().toLowerCase());
  if (!parsed.success) throw new Problem("email-invalid");
  return parsed.data;
}

/**
 * Creates an account. `address` is the client's IP address. Throws a Problem for an invalid field.
 */
export async function signUp(db: Database, input: SignUp, address: string): Promise<Viewer> {
  const email = normalEmail(input.email);
  const name = checkName(input.name);
  // The first admin gets in regardless. A wrong token creates no account.
  if (!input.adminToken) checkRegistration(email);
  checkNewPassword(input.password, email);
  await countAttempt(db, limits.signUpAddress, address);
  const passwordHash = await hashPassword(input.password);
  const locale = input.locale && isLocale(input.locale) ? input.locale : "en";
  try {
    return await db.$transaction(async (tx) => {
      const user = await tx.user.create({ data: { email, name, passwordHash, locale } });
      if (input.adminToken) await useAdminToken(tx, input.adminToken, user.id);
      return viewerOf(await tx.user.findUniqueOrThrow({ where: { id: user.id } }));
    });
  } catch (error) {
    if (isUniqueViolation(error)) throw new Problem("email-taken");
    throw error;
  }
}

/**
 * Checks an e-mail address and a password, and returns the user. Throws `too-many-requests` or
 * `credentials-wrong`. Neither that error nor its timing reveals whether the account exists.
 *
 * A whole school may share one IP `address`, so guesses are counted for each pair of account and IP
 * address. A `device` that the account knows (./known-device.ts) gets its own count, so other
 * people's guesses cannot lock its owner out.
 */
export async function signIn(
  db: Database,
  input: { email: string; password: string },
  address: string,
  device?: string,
): Promise<UserRow> {
  const email = input.email.trim().toLowerCase();
  const user = email.length <= 254 ? await db.user.findUnique({ where: { email } }) : null;
  // The guesses are counted for one password, so a new one ends the wait on every device.
  const guessKey = `${email} ${device ?? address} ${user?.passwordHash ?? ""}`;
  await countGuess(db, guessKey);
  if (!device) {
    await countAttempt(db, limits.signInTarget, email);
    await countAttempt(db, limits.signInAddress, address);
  }
  const tooLong = input.password.length > 4 * passwordLength.max;
  const isCorrect = await verifyPassword(
    tooLong ? "" : input.password,
    tooLong ? null : user?.passwordHash,
  );
  if (!user || !isCorrect) throw new Problem("credentials-wrong");
  await forgetGuesses(db, guessKey);
  if (!device) {
    await forgetAttempts(db, limits.signInTarget, email);
    await forgetOneAttempt(db, limits.signInAddress, address);
  }
  if (user.disabledAt) throw new Problem("account-disabled");
  if (isOutdated(user.passwordHash))
    await rehashPassword(db, user, input.password).catch(ignoreFullDisk);
  return user;
}

/** Stores a hash with today's parameters. If the server is too busy, a later sign-in does it. */
async function rehashPassword(
  db: Database,
  { id, passwordHash: old }: UserRow,
  password: string,
): Promise<void> {
  const passwordHash = await hashPassword(password).catch(() => old);
  await db.user.updateMany({ where: { id, passwordHash: old }, data: { passwordHash } });
}

/** Changes the name or language shown. */
export async function updateProfile(
  db: Database,
  viewer: Viewer,
  change: { name?: string | undefined; locale?: string | undefined },
): Promise<Viewer> {
  return viewerOf(
    await db.user.update({
      where: { id: viewer.id },
      data: {
        ...(change.name !== undefined && { name: checkName(change.name) }),
        ...(change.locale !== undefined && isLocale(change.locale) && { locale: change.locale }),
      },
    }),
  );
}

/**
 * Sets a password and ends every session. If the account has a password, `current` must match it.
 */
export async function changePassword(
  db: Database,
  viewer: Viewer,
  input: { current?: string | undefined; next: string },
): Promise<void> {
  await confirmPassword(db, viewer, input.current);
  checkNewPassword(input.next, viewer.email);
  const passwordHash = await hashPassword(input.next);
  await db.user.update({
    where: { id: viewer.id },
    data: { passwordHash, sessionVersion: { increment: 1 } },
  });
}

/** Ends every session of the account, on all devices. */
export async function endSessions(db: Database, viewer: Viewer): Promise<void> {
  await db.user.update({ where: { id: viewer.id }, data: { sessionVersion: { increment: 1 } } });
}

export async function confirmPassword(
  db: Database,
  viewer: Viewer,
  password: string | undefined,
): Promise<void> {
  const user = await db.user.findUniqueOrThrow({ where: { id: viewer.id } });
  if (user.passwordHash === null) return;
  await countAttempt(db, limits.passwordCheck, viewer.id);
  if (!(await verifyPassword(password ?? "", user.passwordHash)))
    throw new Problem("password-wrong");
  await forgetAttempts(db, limits.passwordCheck, viewer.id);
}
