import type { ExamAssignment } from "@/lib/classes/model/assignments";
import { readParameters } from "@/lib/classes/model/json-columns";
import { getMissionOverview } from "@/lib/classes/reports/missions";
import { missionItem } from "@/lib/classes/model/item";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import { type Mission, missionPath } from "@/lib/contract/mission";
import * as examMessages from "@/lib/i18n/messages/class-exams";
import * as messages from "@/lib/i18n/messages/class-missions";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { ClassFrame } from "../../../_parts/frame";
import { flagsOf, markOf } from "../../../_parts/marks";
import { hideIfForbidden, type ClassPage } from "../../../_parts/open-page";
import { paginate } from "../../../_parts/pager";
import { SourceWarnings } from "../../../_parts/source-warnings";

type Row = Awaited<ReturnType<typeof getMissionOverview>>[number];

/** Whether students can draw different versions of the mission. */
const hasVariants = ({ causes, parameters }: Mission): boolean =>
  causes.length > 1 ||
  [parameters, ...causes.map((cause) => cause.parameters)]
    .flatMap((each) => Object.values(each))
    .some((parameter) => typeof parameter === "object");

interface Props {
  page: ClassPage;
  mission: Mission;
  /** The sections that have the mission as an exam, each with a page of its own. */
  exams: readonly ExamAssignment[];
}

/** Every student's variant, deadline and result for one mission. */
export async function Overview({ page, mission, exams }: Props) {
  const { t, locale, base } = page;
  const words = messages[locale];
  const all = await hideIfForbidden(getMissionOverview(page.scope, mission.id));
  const { compare } = new Intl.Collator("zh", { numeric: true });
  all.sort((a, b) => compare(a.student.name, b.student.name));
  const { rows, pager } = paginate(page, `${base}/missions/${mission.id}`, all);
  const drawn = all.flatMap(({ variant }) => (variant ? variant.causes + variant.parameters : []));
  return (
    <ClassFrame page={page} tab="assignments">
      <div className={styles.bar}>
        <h2>{mission.title[locale]}</h2>
        {exams.map(({ id, exam, section }) => (
          <LinkButton key={id} size="small" href={`${base}/exams/${exam}`}>
            {`${examMessages[locale].title} · ${section}`}
          </LinkButton>
        ))}
        <LinkButton size="small" href={missionPath(locale, mission.id)}>
          {words.tryIt}
        </LinkButton>
      </div>
      <SourceWarnings
        locale={locale}
        warnings={await listSourceWarnings(page.scope, [missionItem(mission.id)])}
        className={styles.block}
      />
      {!hasVariants(mission) && (
        <Notice tone="warn" className={styles.block}>
          {words.oneVariant}
        </Notice>
      )}
      <p className={styles.note}>
        {words.variants(new Set(drawn).size, drawn.length)} {t.zone(page.me.class.timeZone)}
      </p>
      <DataTable
        label={mission.title[locale]}
        head={[t.person.name, words.variant, t.work.due, t.work.status, t.work.score, t.actions]}
      >
        {rows.map((row) => (
          <StudentRow key={row.student.id} page={page} row={row} />
        ))}
      </DataTable>
      {pager}
    </ClassFrame>
  );
}

function StudentRow({ page, row }: { page: ClassPage; row: Row }) {
  const { t, locale, base } = page;
  const { student, result, variant } = row;
  const words = messages[locale];
  const values = Object.entries(readParameters(variant?.parameters ?? "{}"));
  return (
    <tr>
      <th scope="row">
        <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
        <small>{student.section}</small>
      </th>
      <td>
        {variant ? (
          <span translate="no">
            {variant.causes.replaceAll(",", ", ") || "–"}
            <small>{values.map(([name, value]) => `${name}=${value}`).join(" ")}</small>
          </span>
        ) : (
          words.notStarted
        )}
      </td>
      <td>{page.time(result.dueAt)}</td>
      <td>
        <StatusMark status={markOf[result.status]}>{t.status[result.status]}</StatusMark>
        <small>{flagsOf(page, result).join(" · ")}</small>
      </td>
      <td>{`${result.counts ? result.score : "–"}/${result.maximum}`}</td>
      <td className={styles.tight}>
        {result.attemptId && (
          <LinkButton
            kind="quiet"
            size="small"
            href={`${base}/attempts/${result.attemptId}`}
            aria-label={`${words.replay} · ${page.nameOf(student)}`}
          >
            {words.replay}
          </LinkButton>
        )}
      </td>
    </tr>
  );
}
