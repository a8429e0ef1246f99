import * as z from "zod";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { Problem } from "@/lib/i18n/problem";
import { hasUnstoredSignOut } from "./unstored-sign-outs";

export type Role = "student" | "instructor" | "admin";

/** Who is asking. Every function that reads or writes a person's data takes one. */
export interface Viewer {
  readonly id: string;
  readonly email: string;
  readonly name: string;
  readonly role: Role;
  readonly locale: "en" | "zh";
  readonly hasPassword: boolean;
}

/**
 * The contents of a session's token. It is invalid once the session has been ended, or the account's
 * `sessionVersion` has changed.
 */
export interface SessionClaim {
  readonly userId: string;
  readonly sessionVersion: number;
  /** It stays the same when the token is renewed. A terminal's token has none. */
  readonly sessionId?: string | undefined;
  /** Only a link in an LMS has signed the person in, so they have never chosen to stay signed in. */
  readonly isFromLms?: boolean | undefined;
}

export type UserRow = NonNullable<Awaited<ReturnType<Database["user"]["findUnique"]>>>;

const viewerRow = z.object({
  id: z.string(),
  email: z.string(),
  name: z.string(),
  role: z.string(),
  locale: z.string(),
  passwordHash: z.string().nullable(),
});

export function viewerOf(user: z.infer<typeof viewerRow>): Viewer {
  return {
    id: user.id,
    email: user.email,
    name: user.name,
    role: user.role === "admin" || user.role === "instructor" ? user.role : "student",
    locale: user.locale === "zh" ? "zh" : "en",
    hasPassword: user.passwordHash !== null,
  };
}

/** The viewer of a session, or null when the account is gone or the session has ended. */
export async function viewerOfSession(db: Database, claim: SessionClaim): Promise<Viewer | null> {
  if (claim.sessionId && hasUnstoredSignOut(claim.sessionId)) return null;

  const [user] = await db.$sql.rows(
    viewerRow,
    sql`
    SELECT "id", "email", "name", "role", "locale", "passwordHash" FROM "User"
    WHERE "id" = ${claim.userId} AND "sessionVersion" = ${claim.sessionVersion} AND "disabledAt" IS NULL
      AND NOT EXISTS (SELECT 1 FROM "EndedSession" AS ended WHERE ended."id" = ${claim.sessionId ?? ""})`,
  );
  return user ? viewerOf(user) : null;
}

/** Throws unless the viewer has one of the roles. */
export function requireRole(viewer: Pick<Viewer, "role">, ...roles: readonly Role[]): void {
  if (!roles.includes(viewer.role)) throw new Problem("forbidden");
}
