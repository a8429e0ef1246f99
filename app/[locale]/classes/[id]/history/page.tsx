import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { listChanges, listScoreChanges } from "@/lib/classes/history/list";
import { compareNames } from "@/lib/classes/reports/filter";
import * as messages from "@/lib/i18n/messages/class-history";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { ClassFrame } from "../../_parts/frame";
import { ChangedValues, HistoryTable, loadNamer, ScoreMove } from "../../_parts/history";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import { UndoImport } from "../../_parts/undo-import";

export const generateMetadata = createTitleMetadata((t) => t.nav.history);

export default async function HistoryPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/history");
  if (page.query["entry"]) return showEntry(page, page.query["entry"]);
  const words = messages[page.locale];
  const changes = await hideIfForbidden(listChanges(page.scope));
  const { rows, pager } = paginate(page, `${page.base}/history`, changes);
  return (
    <ClassFrame page={page} tab="history">
      {rows.length > 0 ? <HistoryTable page={page} changes={rows} /> : <p>{words.none}</p>}
      {pager}
      <p className={styles.note}>
        {words.text} {page.t.zone(page.me.class.timeZone)}
      </p>
    </ClassFrame>
  );
}

/** Lists all scores that one entry changed. */
async function showEntry(page: ClassPage, id: string): Promise<ReactNode> {
  const { t, locale, scope } = page;
  const words = messages[locale];
  const [entry] = await hideIfForbidden(listChanges(scope, { id }));
  if (!entry) notFound();
  const scores = await listScoreChanges(scope, { changeIds: [id] });
  const nameOf = await loadNamer(page);
  scores.sort((a, b) => compareNames(a.member.name, b.member.name));
  const { rows, pager } = paginate(page, `${page.base}/history`, scores);
  return (
    <ClassFrame page={page} tab="history">
      <div className={styles.bar}>
        <h2>{words.kinds[entry.kind]}</h2>
        <UndoImport page={page} which={{ changeId: id }} />
      </div>
      <p className={styles.note}>
        {[page.time(entry.createdAt), entry.author, entry.reason].filter(Boolean).join(" · ")}
      </p>
      {entry.kind === "new-rules" && <p className={styles.note}>{words.newRules}</p>}
      <div className={styles.lines}>
        <ChangedValues page={page} change={entry} />
      </div>
      <DataTable label={words.scores} head={[t.person.name, t.work.assignment, words.scores]}>
        {rows.map((score) => (
          <tr key={score.id}>
            <th scope="row">
              {score.member.hasRecord ? (
                <Link href={`${page.base}/students/${score.memberId}`}>
                  {page.nameOf(score.member)}
                </Link>
              ) : (
                page.nameOf(score.member)
              )}
            </th>
            <td>{nameOf(score.title)}</td>
            <td>
              <ScoreMove page={page} score={score} />
            </td>
          </tr>
        ))}
      </DataTable>
      {pager}
    </ClassFrame>
  );
}
