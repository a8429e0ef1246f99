import type { BackupStatus } from "@/lib/admin/backup-status";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as admin from "@/lib/i18n/messages/admin";
import { Notice } from "@/lib/ui/primitives/notice";

const tones = { failed: "fail", overdue: "fail", none: "warn", postgresql: "info" } as const;

export function BackupNotice({ status, locale }: { status: BackupStatus; locale: Locale }) {
  const { notice, foreign } = status;
  const words = admin[locale].backups;
  return (
    <>
      {foreign.length > 0 && (
        <Notice tone="warn">{fill(words.foreign, { names: foreign.join(", ") })}</Notice>
      )}
      {notice && <Notice tone={tones[notice]}>{words.notices[notice]}</Notice>}
    </>
  );
}
