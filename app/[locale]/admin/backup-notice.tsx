import type { BackupStatus } from "@/lib/admin/backup-status";
import type { Locale } from "@/lib/i18n/locales";
import * as admin from "@/lib/i18n/messages/admin";
import { Notice } from "@/lib/ui/primitives/notice";

const tones = { failed: "fail", overdue: "fail", none: "warn", postgresql: "info" } as const;

export function BackupNotice({ status, locale }: { status: BackupStatus; locale: Locale }) {
  const { notice } = status;
  return notice && <Notice tone={tones[notice]}>{admin[locale].backups.notices[notice]}</Notice>;
}
