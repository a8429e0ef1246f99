import type { Queryable } from "@/lib/db";

export type AuditAction =
  | "role"
  | "email"
  | "disable"
  | "enable"
  | "create"
  | "delete"
  | "erase-results"
  | "reset-link"
  | "password-reset"
  | "backup"
  | "backup-failed"
  | "restore"
  | "retry";

/** Adds to the audit log. Call it in the transaction that makes the change. `detail` must hold nothing personal. */
export async function audit(
  db: Queryable,
  actor: { readonly id: string },
  action: AuditAction,
  { targetId = null, detail = "" }: { targetId?: string | null; detail?: string } = {},
): Promise<void> {
  await db.auditEntry.create({ data: { actor: actor.id, action, targetId, detail } });
}

/**
 * Those of the accounts whose deletion is on record. One that is merely missing, as after a restore,
 * is not among them, because a browser may have the only copy of its work.
 */
export async function listDeletedAccounts(db: Queryable, ids: string[]): Promise<string[]> {
  const entries = await db.auditEntry.findMany({
    where: { action: "delete", targetId: { in: ids } },
    select: { targetId: true },
  });
  return entries.flatMap(({ targetId }) => targetId ?? []);
}
