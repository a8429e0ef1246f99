import { notFound } from "next/navigation";
import { matchesSearch, sectionsOf } from "@/lib/classes/reports/filter";
import { mayMark } from "@/lib/classes/model/marking-rights";
import { getMarkingSheet } from "@/lib/classes/reports/marking-sheet";
import { sectionKey } from "@/lib/classes/basics/sections";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../../../../_parts/classes.module.css";
import { Choice, Input } from "../../../../_parts/fields.client";
import { ClassFrame } from "../../../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
  withQuery,
} from "../../../../_parts/open-page";
import { paginate } from "../../../../_parts/pager";
import { describeStudent } from "../../../../_parts/student-note";
import { UndoImport } from "../../../../_parts/undo-import";
import { MarksImport } from "./import.client";
import { Sheet } from "./sheet.client";
import sheet from "./sheet.module.css";

export const generateMetadata = createTitleMetadata((_t, locale) => marking[locale].sheet.title);

/** Larger than in other tables, so that a whole section can be marked without turning the page. */
const pageSize = 200;

/** With `?student=`, it shows only that student, who may be looking at the examiner's screen. */
export default async function MarksPage(props: PageProps<"id" | "assignment">) {
  const { assignment: id } = await props.params;
  const page = await openClass(props, `/assignments/${id}/marks`);
  const { t, locale, query, scope, base } = page;
  const words = marking[locale].sheet;
  const { adjust } = grades[locale];

  const { column, rows: allRows } = await hideIfForbidden(getMarkingSheet(scope, id));
  const path = `/${locale}${column.path}`;

  const { student: onlyStudentId, section, q } = query;
  const selected = allRows.filter(({ student }) =>
    onlyStudentId
      ? student.id === onlyStudentId
      : matchesSearch(student, q) &&
        (!section || sectionKey(student.section) === sectionKey(section)),
  );
  if (onlyStudentId && selected.length === 0) notFound();
  const { rows, pager } = paginate(page, path, selected, undefined, pageSize);
  const sections = sectionsOf(allRows.map(({ student }) => student)).map((value) => ({
    value,
    label: value,
  }));

  return (
    <ClassFrame page={page} tab="assignments">
      <div className={styles.bar}>
        <h2>{column.title[locale]}</h2>
        {onlyStudentId && <LinkButton href={path}>{words.showAll}</LinkButton>}
        {!onlyStudentId && mayMark(page.me, column) && (
          <MarksImport
            locale={locale}
            classId={scope.classId}
            assignmentId={column.id}
            title={column.title[locale]}
            excused={t.status.excused}
          />
        )}
        {!onlyStudentId && <UndoImport page={page} which={{ assignmentId: column.id }} />}
      </div>
      {!onlyStudentId && (
        <form key={withQuery(path, query)} role="search" action={path} className={styles.filters}>
          <Input
            name="q"
            type="search"
            label={t.table.search}
            placeholder={t.table.searchHint}
            defaultValue={q}
          />
          {sections.length > 1 && (
            <Choice
              name="section"
              label={t.person.section}
              defaultValue={section}
              options={[{ value: "", label: t.table.allSections }, ...sections]}
            />
          )}
          <Button type="submit">{t.table.apply}</Button>
        </form>
      )}
      {mayMark(page.me, column) ? (
        <>
          <p className={styles.note}>
            {words.saves}{" "}
            {column.dueAt === null ? words.undated : words.countsFrom(page.time(column.dueAt))}
          </p>
          <p className={classNames(styles.note, sheet.keys)}>{words.keys}</p>
        </>
      ) : (
        <p className={styles.note}>{words.readOnly}</p>
      )}
      {rows.length === 0 ? (
        <p>{t.table.noMatch}</p>
      ) : (
        <Sheet
          // Unsaved scores are kept by position, so they must not outlive their rubric.
          key={JSON.stringify([column.manual.rubric, query])}
          column={{
            locale,
            assignmentId: column.id,
            draftKey: `${page.me.id} mark ${column.id}`,
            rubric: column.manual.rubric,
            markUrl: page.action("mark").url,
            undoUrl: page.action("undo-adjustment").url,
            words: {
              undo: adjust.undo,
              excused: t.status.excused,
              deletedAccount: adjust.deletedAccount,
            },
          }}
          students={rows.map(({ student, cell }) => ({
            id: student.id,
            name: page.nameOf(student),
            note: describeStudent(page, student),
            href: `${base}/students/${student.id}`,
            cell,
          }))}
        />
      )}
      {pager}
    </ClassFrame>
  );
}
