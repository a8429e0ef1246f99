/** Whether a person gets e-mails about the unread messages in their classes. */
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";

export async function wantsMail(db: Database, viewer: Viewer): Promise<boolean> {
  return (await db.user.count({ where: { id: viewer.id, wantsMail: true } })) > 0;
}

export async function chooseMail(db: Database, viewer: Viewer, isOn: boolean): Promise<void> {
  await db.user.updateMany({ where: { id: viewer.id }, data: { wantsMail: isOn } });
}
