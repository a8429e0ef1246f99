import type { AuditAction } from "@/lib/auth/audit";
import { requireRole } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as admin from "@/lib/i18n/messages/admin";
import { type Actor, commandLine, schedule } from "./actor";
import { type Paged, toPage, rowsOfPage } from "./paging";

export interface AuditLine {
  /** Ms since the epoch. */
  readonly at: number;
  readonly actor: string;
  readonly action: string;
  readonly target: string;
  readonly detail: string;
}

/** The audit log in words, newest first. */
export async function readAuditLog(
  db: Database,
  actor: Actor,
  locale: Locale,
  page = 1,
): Promise<Paged<AuditLine>> {
  requireRole(actor, "admin");
  const text = admin[locale].audit;
  const entries = await db.auditEntry.findMany({
    orderBy: [{ at: "desc" }, { id: "desc" }],
    ...rowsOfPage(page),
  });
  const users = await db.user.findMany({
    where: { id: { in: entries.flatMap((entry) => [entry.actor, entry.targetId ?? ""]) } },
    select: { id: true, email: true },
  });
  const names = new Map([
    [commandLine.id, text.commandLine],
    [schedule.id, text.schedule],
    ...users.map(({ id, email }) => [id, email] as const),
  ]);
  const nameOf = (id: string) => names.get(id) ?? fill(text.deleted, { id: id.slice(-6) });
  return toPage(
    entries.map((entry) => ({
      at: entry.at.getTime(),
      actor: nameOf(entry.actor),
      action: text.actions[entry.action as AuditAction],
      target: entry.targetId === null ? "" : nameOf(entry.targetId),
      detail: entry.detail,
    })),
  );
}
