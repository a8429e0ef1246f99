import { backupsWouldVanish } from "@/lib/admin/backup-place";
import { lastBackupFailed, listBackups } from "@/lib/admin/backups";
import { formatBytes } from "@/lib/admin/status";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import * as errors from "@/lib/i18n/messages/errors";
import { AdminPage, List } from "@/lib/ui/admin/admin-page";
import { Notice } from "@/lib/ui/primitives/notice";
import { Time } from "@/lib/ui/primitives/time";
import { Action } from "../action.client";
import { type AdminProps, adminVisit, titleOf } from "../visit.server";

export const generateMetadata = titleOf("backups");

export default async function BackupsPage(props: AdminProps) {
  const { locale, language, words } = await adminVisit(props);
  const text = words.backups;
  const env = environment();
  if (backupsWouldVanish(env)) {
    return (
      <AdminPage locale={locale} current="backups">
        <Notice tone="warn">{errors[locale]["backups-would-vanish"]}</Notice>
      </AdminPage>
    );
  }
  return (
    <AdminPage locale={locale} current="backups">
      {(await lastBackupFailed(database())) && <Notice tone="fail">{text.failed}</Notice>}
      {env.BACKUP_SCHEDULE ? (
        <Notice tone="info">
          {fill(text.scheduled, { schedule: env.BACKUP_SCHEDULE, keep: env.BACKUP_KEEP })}
        </Notice>
      ) : (
        <Notice tone="warn">{text.unscheduled}</Notice>
      )}
      <p>{fill(text.folder, { folder: env.backupDir })}</p>
      <Action locale={locale} path="/api/admin/backups" label={text.now} done={text.done} />
      <List
        label={words.pages.backups}
        items={listBackups(env)}
        empty={text.none}
        columns={{
          [text.file]: ({ name }) => <code translate="no">{name}</code>,
          [text.made]: ({ at }) => <Time at={at} language={language} />,
          [text.size]: ({ bytes }) => formatBytes(bytes),
        }}
      />
    </AdminPage>
  );
}
