import { knownFailures } from "@/lib/site/grading/known-failures";
import { findLabOf } from "@/lib/classes/model/catalog";
import { blockingTests, overdueStudents, stuckStudents } from "@/lib/classes/reports/help";
import { getLabWork } from "@/lib/classes/reports/lab-work";
import { commonMistakes } from "@/lib/classes/reports/mistakes";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { ClassFrame } from "../../_parts/frame";
import { Pending } from "../../_parts/live.client";
import { Mistakes } from "../../_parts/mistakes";
import { allowed, type ClassPage, openClass, type PageProps, titled } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import { blockerTitle, duration } from "../../_parts/messages";
import { Unanswered } from "./unanswered";

export const generateMetadata = titled((t) => t.nav.help);

export default async function HelpPage(props: PageProps<"id">) {
  const page = await openClass(props, "/help");
  const { t, locale, base, scope } = page;
  const { help } = insights[locale];
  const book = await allowed(getGradebook(scope));
  const { rows, pager } = paginate(page, `${base}/help`, stuckStudents(book));
  const labs = book.assignments.filter((each) => findLabOf(scope.catalog, each) !== undefined);
  const asked = page.query["assignment"] ?? rows[0]?.assignment.id;
  const chosen = labs.find(({ id }) => id === asked) ?? labs[0];
  return (
    <ClassFrame page={page} tab="help">
      <Unanswered page={page} />
      <h2>{help.stuck}</h2>
      <p className={styles.note}>{help.stuckText}</p>
      {rows.length === 0 ? (
        <p>{help.noneStuck}</p>
      ) : (
        <DataTable
          label={help.stuck}
          head={[t.person.name, help.test, t.work.attempts, help.duration, t.table.lastSeen]}
        >
          {rows.map(({ student, assignment, blocker, attemptId, lastSeen }) => (
            <tr key={attemptId}>
              <th scope="row">
                <Link href={`${base}/attempts/${attemptId}`}>{student.name}</Link>
              </th>
              <td>
                {blockerTitle(locale, findLabOf(scope.catalog, assignment), blocker.test)}
                <small>{assignment.title[locale]}</small>
              </td>
              <td>{blocker.attempts}</td>
              <td>{duration(locale, book.now - blocker.since)}</td>
              <td>{page.time(lastSeen)}</td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
      <Overdue page={page} book={book} />
      {chosen && (
        <>
          <h2 id="tests">{help.tests}</h2>
          <form key={chosen.id} action={`${base}/help#tests`} className={styles.filters}>
            <Choice
              name="assignment"
              label={t.work.assignment}
              defaultValue={chosen.id}
              options={labs.map(({ id, title, section }) => ({
                value: id,
                label: `${title[locale]}${section && ` (${section})`}`,
              }))}
            />
            <Button type="submit">{help.show}</Button>
          </form>
          <Failures page={page} assignmentId={chosen.id} />
        </>
      )}
    </ClassFrame>
  );
}

const titlesShown = 3;

function Overdue({ page, book }: { page: ClassPage; book: Gradebook }) {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  const { rows, pager } = paginate(page, `${base}/help`, overdueStudents(book), {
    param: "overdue",
    label: `${t.table.pages} · ${help.overdue}`,
  });
  return (
    <>
      <h2>{help.overdue}</h2>
      <p className={styles.note}>{help.overdueText}</p>
      {rows.length === 0 ? (
        <p>{help.noneOverdue}</p>
      ) : (
        <DataTable
          label={help.overdue}
          head={[t.person.name, help.missing, help.unfinished, t.table.lastSeen]}
        >
          {rows.map(({ student, missing, unfinished, lastSeen }) => (
            <tr key={student.id}>
              <th scope="row">
                <Link href={`${base}/students/${student.id}`}>{student.name}</Link>
              </th>
              <td>
                {missing
                  .slice(0, titlesShown)
                  .map(({ title }) => title[locale])
                  .join(" · ") || "–"}
                {missing.length > titlesShown && (
                  <small>{help.more(missing.length - titlesShown)}</small>
                )}
              </td>
              <td>{unfinished}</td>
              <td>{student.userId ? page.time(lastSeen) : t.table.filters.invited}</td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}

async function Failures({ page, assignmentId }: { page: ClassPage; assignmentId: string }) {
  const { t, locale } = page;
  const { help } = insights[locale];
  const work = await getLabWork(page.scope, assignmentId);
  const tests = blockingTests(work);
  if (tests.length === 0) return <p>{help.noFailures}</p>;
  const { known, pending } = await knownFailures(
    work.lab,
    work.students.flatMap(({ attempts }) => attempts),
    locale,
  );
  const common = commonMistakes(work, known);
  return (
    <>
      <DataTable label={help.tests} head={[help.test, help.now, help.ever, help.median]}>
        {tests.map(({ test, now, ever, medianMs }) => (
          <tr key={test}>
            <th scope="row">{blockerTitle(locale, work.lab, test)}</th>
            <td>{now}</td>
            <td>{ever}</td>
            <td>{duration(locale, medianMs)}</td>
          </tr>
        ))}
      </DataTable>
      <h2>{help.mistakes}</h2>
      <p className={styles.note}>{help.mistakesText}</p>
      {pending > 0 && <Pending>{help.pending(pending)}</Pending>}
      {pending === 0 && common.length === 0 && <p>{help.noMistakes}</p>}
      {common.length > 0 && (
        <DataTable label={help.mistakes} head={[t.people.students, help.likely]}>
          {common.map(({ mistakes, students }) => (
            <tr key={mistakes.join()}>
              <td className={styles.tight}>{help.students(students.length)}</td>
              <td>
                <Mistakes locale={locale} mistakes={mistakes} />
                <div className={styles.names}>
                  {students.map(({ student, attemptId, fixed }) => (
                    <Link key={attemptId} href={`${page.base}/attempts/${attemptId}`}>
                      {student.name}
                      {fixed && help.fixed}
                    </Link>
                  ))}
                </div>
              </td>
            </tr>
          ))}
        </DataTable>
      )}
    </>
  );
}
