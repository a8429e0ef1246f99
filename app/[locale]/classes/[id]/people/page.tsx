import { headers } from "next/headers";
import { siteOrigin } from "@/lib/site/classes";
import { listStudentsToMatch } from "@/lib/classes/actions/matches";
import { listMembers, listStudentIds } from "@/lib/classes/actions/members";
import { formatCode } from "@/lib/classes/basics/codes";
import { listChanges } from "@/lib/classes/history/list";
import { matchesSearch } from "@/lib/classes/reports/filter";
import * as matches from "@/lib/i18n/messages/class-matches";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "../../_parts/classes.module.css";
import { ClassFrame } from "../../_parts/frame";
import { DeletionsNotice } from "../../_parts/history";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import { PersonSearch } from "../../_parts/person-search";
import { CopyLink } from "./copy-link.client";
import { isLocalLink } from "./local-link";
import { MatchByHand, Matches } from "./matches";
import { Heading, Members } from "./members";
import { RosterImport } from "./roster-import.client";

export const generateMetadata = createTitleMetadata((t) => t.nav.people);

export default async function PeoplePage(props: PageProps<"id">) {
  const page = await openClass(props, "/people");
  const { t, locale, query, scope } = page;
  const toMatch = await hideIfForbidden(listStudentsToMatch(scope));
  const studentIds = await listStudentIds(scope);
  const found = new Set(
    toMatch.flatMap((each) => (matchesSearch(each, query["q"]) ? each.id : [])),
  );
  const { rows: shownIds, pager } = paginate(
    page,
    `${page.base}/people`,
    studentIds.filter((id) => found.has(id)),
  );
  const rows = await listMembers(scope, { id: { in: shownIds } });
  const assistants = await listMembers(scope, { role: "assistant" });
  const instructors = await listMembers(scope, { role: "instructor" });
  // Until a student on the roster is confirmed, they have two entries.
  const unconfirmed = toMatch.filter((each) => each.isUnconfirmed && !each.isWaiting).length;
  const count = matches[locale].count(studentIds.length - unconfirmed, unconfirmed);
  // Without a language, so that each student gets their own.
  const joinUrl = `${siteOrigin(await headers())}/classes/join?code=`;
  const { code, admission } = page.me.class;

  return (
    <ClassFrame page={page} tab="people">
      <DeletionsNotice
        page={page}
        changes={await listChanges(scope, { kind: "account-deleted" })}
      />
      {page.editable && <Matches page={page} students={toMatch} />}
      {page.editable && (
        <div className={styles.cards}>
          <section className={styles.card}>
            <h2>{t.people.invite}</h2>
            <p className={styles.note}>
              {admission === "closed" ? t.people.closed : t.people.inviteText}
            </p>
            <p className={styles.code} translate="no">
              {formatCode(code)}
            </p>
            <p className={styles.url}>{joinUrl + code}</p>
            {isLocalLink(joinUrl) && (
              <Notice tone="warn" className={styles.block}>
                {t.people.localLink}
              </Notice>
            )}
            <CopyLink
              url={joinUrl + code}
              label={t.people.copy}
              copied={t.people.copied}
              kind="primary"
            />
          </section>
          <RosterImport locale={locale} classId={scope.classId} />
        </div>
      )}
      <Heading page={page} of="student" title={`${t.people.students} · ${count}`}>
        {page.editable && <MatchByHand page={page} students={toMatch} />}
      </Heading>
      {rows.length < studentIds.length && <PersonSearch page={page} />}
      {rows.length > 0 && <Members page={page} of="student" members={rows} joinUrl={joinUrl} />}
      {pager}
      <Heading page={page} of="assistant" title={t.people.assistants} />
      <p className={styles.note}>{t.people.assistantsText}</p>
      {assistants.length > 0 && (
        <Members page={page} of="assistant" members={assistants} joinUrl={joinUrl} />
      )}
      <Heading page={page} of="instructor" title={t.people.instructors} />
      <Members page={page} of="instructor" members={instructors} joinUrl={joinUrl} />
    </ClassFrame>
  );
}
