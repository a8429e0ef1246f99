import { formatAge } from "@/lib/admin/backup-status";
import { formatBytes, siteStatus } from "@/lib/admin/status";
import { type Environment, environment } from "@/lib/config";
import { database } from "@/lib/db";
import { lowFreeBytes } from "@/lib/db/storage";
import { fill } from "@/lib/i18n/fill";
import { AdminPage, Facts, List } from "@/lib/ui/admin/admin-page";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { Time } from "@/lib/ui/primitives/time";
import { Action } from "./action.client";
import { BackupNotice } from "./backup-notice";
import { type AdminProps, adminVisit, titleOf } from "./visit.server";

export const generateMetadata = titleOf("overview");

export default async function OverviewPage(props: AdminProps) {
  const { locale, language, viewer, words } = await adminVisit(props);
  const text = words.overview;
  const { queue, storage, backups, ...site } = await siteStatus(database(), viewer, environment());

  return (
    <AdminPage locale={locale} current="overview">
      {site.graders === 0 && <Notice tone="fail">{text.noGraders}</Notice>}
      {(storage.freeBytes ?? Infinity) < lowFreeBytes && (
        <Notice tone="warn">{text.lowDisk}</Notice>
      )}
      <BackupNotice status={backups} locale={locale} />
      {site.ungraded > 0 && (
        <Notice tone="warn">{fill(text.ungraded, { n: site.ungraded })}</Notice>
      )}
      {site.diverged > 0 && (
        <Notice tone="warn">
          <a href="/api/admin/divergences">{fill(text.diverged, { n: site.diverged })}</a>
        </Notice>
      )}
      <h2>{text.queue}</h2>
      <Facts
        of={{
          [text.waiting]: queue.waiting,
          [text.running]: queue.running,
          [text.oldest]: fill(text.seconds, { n: queue.oldestSeconds }),
          [text.graders]: site.graders,
        }}
      />
      <p>{text.retryLead}</p>
      <Action locale={locale} path="/api/admin/retry" label={text.retry} done={text.retried} />
      <h2>{text.processes}</h2>
      <List
        label={text.processes}
        items={site.processes}
        columns={{
          [text.process]: ({ host, pid }) => <code translate="no">{`${host}/${pid}`}</code>,
          [text.role]: ({ role }) => text.roles[role as Environment["ROLE"]],
          [text.graders]: ({ graders }) => graders,
          [text.version]: ({ version }) => version,
          [text.started]: ({ startedAt }) => <Time at={startedAt.getTime()} language={language} />,
          [text.state]: ({ problem }) => (
            <StatusMark status={problem ? "failed" : "passed"}>
              {problem ?? text.healthy}
            </StatusMark>
          ),
        }}
      />
      <h2>{text.storage}</h2>
      <Facts
        of={{
          [words.pages.users]: storage.accounts.toLocaleString(language),
          [words.users.submissions]: storage.submissions.toLocaleString(language),
          [text.database]: formatBytes(storage.databaseBytes),
          [text.free]: storage.freeBytes === null ? null : formatBytes(storage.freeBytes),
          [words.backups.last]: backups.lastAt ? formatAge(backups.lastAt, language) : null,
        }}
      />
      <h2>{text.versions}</h2>
      <Facts
        of={{ Reconcile: site.version, "Node.js": site.node, [text.database]: storage.engine }}
      />
    </AdminPage>
  );
}
