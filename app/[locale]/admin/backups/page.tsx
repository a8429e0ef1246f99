import { listBackups } from "@/lib/admin/backup-folder";
import { backupsWouldVanish } from "@/lib/admin/backup-place";
import { formatAge, readBackupStatus } from "@/lib/admin/backup-status";
import { restoreCommand } from "@/lib/admin/restore-command";
import { formatBytes } from "@/lib/admin/status";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import * as errors from "@/lib/i18n/messages/errors";
import { AdminPage, Facts, List } from "@/lib/ui/admin/admin-page";
import { Notice } from "@/lib/ui/primitives/notice";
import { Time } from "@/lib/ui/primitives/time";
import { Action } from "../action.client";
import { BackupNotice } from "../backup-notice";
import { type AdminProps, adminVisit, titleOf } from "../visit.server";

export const generateMetadata = titleOf("backups");

export default async function BackupsPage(props: AdminProps) {
  const { locale, language, words } = await adminVisit(props);
  const text = words.backups;
  const env = environment();
  const status = await readBackupStatus(database(), env);

  if (backupsWouldVanish(env)) {
    return (
      <AdminPage locale={locale} current="backups">
        <BackupNotice status={status} locale={locale} />
        <Notice tone="warn">{errors[locale]["backups-would-vanish"]}</Notice>
      </AdminPage>
    );
  }

  const backups = listBackups(env.backupDir);
  return (
    <AdminPage locale={locale} current="backups">
      <BackupNotice status={status} locale={locale} />
      {status.lastAt && <Facts of={{ [text.last]: formatAge(status.lastAt, language) }} />}
      <p>
        {env.backupSchedule
          ? fill(text.scheduled, { schedule: env.backupSchedule, keep: env.BACKUP_KEEP })
          : text.unscheduled}
      </p>
      <p>{fill(text.folder, { folder: env.backupDir })}</p>
      <Action locale={locale} path="/api/admin/backups" label={text.now} done={text.done} />
      <List
        label={words.pages.backups}
        items={backups}
        empty={text.none}
        columns={{
          [text.file]: ({ name }) => <code translate="no">{name}</code>,
          [text.made]: ({ at }) => <Time at={at} language={language} />,
          [text.size]: ({ bytes }) => formatBytes(bytes),
        }}
      />
      {backups[0] && (
        <>
          <p>{text.restore}</p>
          <p>
            <code translate="no">{restoreCommand(env, backups[0].name)}</code>
          </p>
        </>
      )}
    </AdminPage>
  );
}
