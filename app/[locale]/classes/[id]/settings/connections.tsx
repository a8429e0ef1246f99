import type { Connection } from "@/lib/classes/lti/connections";
import * as messages from "@/lib/i18n/messages/lti";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "../../_parts/classes.module.css";
import { ActionDialog, ActionForm } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";

interface ConnectionsProps {
  page: ClassPage;
  courses: readonly Connection[];
  unmatched: number;
}

export function Connections({ page, courses, unmatched }: ConnectionsProps) {
  const t = messages[page.locale];
  if (courses.length === 0) return <p>{t.notConnected}</p>;
  return (
    <>
      {courses.map((course) => (
        <Course key={course.id} page={page} course={course} />
      ))}
      {unmatched > 0 && <p>{t.unmatched(unmatched)}</p>}
      {page.editable && <p>{t.another}</p>}
    </>
  );
}

function Course({ page, course }: { page: ClassPage; course: Connection }) {
  const { locale, time } = page;
  const t = messages[locale];
  const { id, title, platform, syncedAt, syncAt, error } = course;
  const action = (name: "lms-roster" | "lms-grades" | "lms-disconnect") =>
    page.action(name, { courseId: id });

  return (
    <div role="group" aria-label={title} className={`${styles.card} ${styles.block}`}>
      <p>
        {t.connected(title, platform)} {syncedAt && t.synced(time(syncedAt))}
      </p>
      {course.total === "sent" && <p>{t.onlyTotal}</p>}
      {error && (
        <Notice tone="warn" title={t.failed(time(syncAt))} className={styles.block}>
          <p className={styles.url}>{error}</p>
        </Notice>
      )}
      {course.total === "missing" && (
        <Notice tone="warn" className={styles.block}>
          {t.missingTotal}
        </Notice>
      )}
      {!course.canReadGrades && (
        <Notice tone="warn" className={styles.block}>
          {t.cannotRead}
        </Notice>
      )}
      {course.typed.columns.length > 0 && <TypedGrades page={page} course={course} />}
      {(["withoutColumn", "duplicated"] as const).map(
        (problem) =>
          course[problem].length > 0 && (
            <Notice key={problem} tone="warn" className={styles.block}>
              <p>{t[problem]}</p>
              <ul>
                {course[problem].map((label) => (
                  <li key={label.en}>{label[locale]}</li>
                ))}
              </ul>
            </Notice>
          ),
      )}
      {page.editable && (
        <ActionForm
          {...action("lms-roster")}
          submit={t.roster}
          doneText={t.rosterDone}
          kind="secondary"
        />
      )}
      <ActionForm
        {...action("lms-grades")}
        submit={t.grades}
        doneText={t.gradesDone}
        kind="secondary"
      />
      <div className={styles.block}>
        <ActionDialog
          {...action("lms-disconnect")}
          label={t.disconnect}
          description={t.disconnectText}
          kind="danger"
        />
      </div>
    </div>
  );
}

function TypedGrades({ page, course }: { page: ClassPage; course: Connection }) {
  const t = messages[page.locale].typed;
  const { columns, digest } = course.typed;

  return (
    <Notice tone="warn" title={t.title} className={styles.block}>
      <p>{t.text}</p>
      {course.total === "sent" && <p>{t.besideTotal}</p>}
      <ul>
        {columns.map(({ url, label, grades }) => (
          <li key={url}>
            {t.column(
              label,
              grades.map(({ student, grade }) => t.grade(student, grade ?? t.empty)),
            )}
          </li>
        ))}
      </ul>
      <ActionDialog
        {...page.action("lms-replace", { courseId: course.id, digest })}
        label={t.replace}
        description={t.replaceText}
        kind="danger"
      />
    </Notice>
  );
}
