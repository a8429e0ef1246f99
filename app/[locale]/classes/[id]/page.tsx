import { listCourseProblems } from "@/lib/classes/course/problems";
import { listChanges } from "@/lib/classes/history/list";
import { countTypedGrades } from "@/lib/classes/lti/typed-grades";
import { csvFormats } from "@/lib/classes/reports/csv";
import { filters, needsFlags, sectionsOf, selectRows } from "@/lib/classes/reports/filter";
import { hasAwaitedVerdicts, hasWorkAhead } from "@/lib/classes/reports/gaps";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { forScoresOnly } from "@/lib/classes/scoring/grade-cache";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { getCourse } from "@/lib/content";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as plan from "@/lib/i18n/messages/class-plan";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { EmptyState } from "@/lib/ui/primitives/empty-state";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { ClassButton } from "../../_progress/class-button.client";
import { studyPlan } from "../../_progress/study-plan";
import styles from "../_parts/classes.module.css";
import { Choice, Input } from "../_parts/fields.client";
import { ClassFrame } from "../_parts/frame";
import { openClass, type PageProps, createTitleMetadata, withQuery } from "../_parts/open-page";
import { paginate } from "../_parts/pager";
import { StudentRecord } from "../_parts/student-record";
import { GapsNotice, UnconfirmedNotice } from "../_parts/gaps";
import { ExportDialog } from "./export-dialog.client";
import { GradebookNotices } from "./gradebook-notices";
import { GradebookRows } from "./gradebook-rows";

export const generateMetadata = createTitleMetadata((t) => t.nav.gradebook);

export default async function GradebookPage(props: PageProps<"id">) {
  const page = await openClass(props);
  const { t, locale, query, base, scope } = page;
  if (!page.staff) {
    const record = await getStudentRecord(scope, page.me.id);
    const action = <ClassButton plan={studyPlan(await getCourse(locale), locale)} size="small" />;
    return <StudentRecord page={page} record={record} action={action} />;
  }

  const reader = needsFlags(query) ? scope : forScoresOnly(scope);
  const book = await getGradebook(reader);
  const notices = (
    <GradebookNotices
      page={page}
      book={book}
      problems={await listCourseProblems(reader)}
      ruleChanges={await listChanges(scope, { kind: "new-rules" })}
      deletions={await listChanges(scope, { kind: "account-deleted" })}
      lmsGrades={page.me.role === "instructor" ? await countTypedGrades(scope) : 0}
    />
  );

  if (book.rows.length === 0 || book.assignments.length === 0) {
    return (
      <ClassFrame page={page} tab="gradebook">
        {notices}
        <EmptyState
          title={t.table.empty}
          actions={
            page.editable && (
              <>
                <LinkButton href={`${base}/people`}>{t.people.invite}</LinkButton>
                <LinkButton href={`${base}/plan`}>{plan[locale].title}</LinkButton>
              </>
            )
          }
        >
          {t.table.emptyText}
        </EmptyState>
      </ClassFrame>
    );
  }

  const words = grades[locale];
  const selected = selectRows(book, query);
  const { rows, pager } = paginate(page, base, selected);
  const sections = sectionsOf(book.rows.map(({ student }) => student)).map((value) => ({
    value,
    label: value,
  }));
  const shown = filters.map((value) => ({ value, label: t.table.filters[value] }));

  return (
    <ClassFrame page={page} tab="gradebook">
      <UnconfirmedNotice page={page} book={book} />
      {notices}
      <form
        key={withQuery(base, query)}
        role="search"
        action={base}
        className={classNames(styles.filters, styles.compact)}
      >
        <Input
          name="q"
          type="search"
          label={t.table.search}
          placeholder={t.table.searchHint}
          defaultValue={query["q"]}
        />
        {sections.length > 0 && (
          <Choice
            name="section"
            label={t.person.section}
            defaultValue={query["section"]}
            options={[{ value: "", label: t.table.allSections }, ...sections]}
          />
        )}
        <Choice
          name="show"
          label={t.table.show}
          defaultValue={query["show"]}
          options={[{ value: "", label: t.table.everyone }, ...shown]}
        />
        <input type="hidden" name="sort" value={query["sort"] ?? ""} />
        <Button type="submit">{t.table.apply}</Button>
        <ExportDialog
          locale={locale}
          title={words.export.title}
          description={words.export.text}
          files={csvFormats.map((format) => ({
            ...words.export.formats[format],
            href: withQuery(`/api/classes/${scope.classId}/csv`, {
              ...query,
              locale,
              format,
              readings: format === "short" ? "false" : "",
            }),
          }))}
        >
          {hasAwaitedVerdicts(book) && (
            <Notice tone="warn" className={styles.block}>
              {words.export.verifying}
            </Notice>
          )}
          {hasWorkAhead(book) && (
            <Notice tone="info" className={styles.block}>
              {words.export.notFinal}
            </Notice>
          )}
          <UnconfirmedNotice page={page} book={book} />
          <GapsNotice page={page} book={book} />
        </ExportDialog>
      </form>
      <GradebookRows
        page={page}
        reader={reader}
        book={{ ...book, rows: selected }}
        rows={rows}
        pager={pager}
      />
      <p className={styles.note}>
        {words.totals.note} {t.table.legend} {t.zone(book.class.timeZone)}
      </p>
    </ClassFrame>
  );
}
