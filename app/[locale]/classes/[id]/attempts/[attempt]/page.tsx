import { StoredRun } from "@/app/[locale]/progress/submissions/[id]/stored-run.client";
import { knownFailures } from "@/lib/site/grading/known-failures";
import { getAttempt } from "@/lib/classes/attempts/attempts";
import type { CatalogLab } from "@/lib/classes/assignments/catalog";
import { likelyMistakes } from "@/lib/classes/insights/mistakes";
import type { Attempt } from "@/lib/classes/gradebook/summary";
import { messages } from "@/lib/i18n/messages";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import progress from "@/lib/ui/progress/progress.module.css";
import { ReportList } from "@/lib/ui/progress/report-list";
import styles from "../../../_parts/classes.module.css";
import { CodeFile } from "../../../_parts/code.client";
import code from "../../../_parts/code.module.css";
import { ActionDialog } from "../../../_parts/forms.client";
import { ClassFrame } from "../../../_parts/frame";
import { MarkRead, Pending } from "../../../_parts/live.client";
import { AttemptMark } from "../../../_parts/marks";
import { Mistakes } from "../../../_parts/mistakes";
import {
  allowed,
  type ClassPage,
  openClass,
  type PageProps,
  titled,
} from "../../../_parts/open-page";
import { Changes } from "./changes";

export const generateMetadata = titled((t) => t.student.attempts);

type Detail = Awaited<ReturnType<typeof getAttempt>>;

export default async function AttemptPage(props: PageProps<"id" | "attempt">) {
  const { attempt: id } = await props.params;
  const page = await openClass(props, `/attempts/${id}`);
  const { t, locale, base, scope } = page;
  const detail = await allowed(getAttempt(scope, id));
  const { student, attempt, history, previousFiles } = detail;
  const lab = scope.catalog.labs.get(attempt.lab);
  const index = history.indexOf(attempt);
  const [earlier, later] = [history[index - 1], history[index + 1]];
  return (
    <ClassFrame page={page} tab="gradebook">
      <div className={styles.bar}>
        <h2>
          <Link href={`${base}/students/${student.id}`}>{student.name}</Link> ·{" "}
          {lab?.title[locale] ?? attempt.lab}
        </h2>
        {earlier && (
          <LinkButton size="small" href={`${base}/attempts/${earlier.id}`}>
            {t.attempt.earlier}
          </LinkButton>
        )}
        {later && (
          <LinkButton size="small" href={`${base}/attempts/${later.id}`}>
            {t.attempt.later}
          </LinkButton>
        )}
      </div>
      <p className={progress.facts}>
        <AttemptMark page={page} attempt={attempt} />
        <span>{t.attempt.position(index + 1, history.length)}</span>
        <span>{page.time(attempt.at)}</span>
      </p>
      {lab && !attempt.passed && <Diagnosis page={page} lab={lab} attempt={attempt} />}
      <div className={styles.sides}>
        <section>
          <h2>{previousFiles ? t.attempt.changes : t.attempt.fromStarter}</h2>
          <Changes
            page={page}
            before={previousFiles ?? lab?.starter ?? {}}
            after={detail.files}
            open={previousFiles !== undefined}
          />
          <h2>{t.attempt.files}</h2>
          <Files page={page} lab={lab} detail={detail} />
        </section>
        <section>
          <h2>{t.attempt.report}</h2>
          <ReportList
            locale={locale}
            report={detail.report}
            lab={lab ?? null}
            picture={(test) => (
              <StoredRun
                url={`/api/classes/${scope.classId}/attempts/${id}`}
                lab={attempt.lab}
                test={test.id}
                locale={locale}
                words={messages[locale].workspace.trace}
              />
            )}
          />
        </section>
      </div>
      {!page.teaches && detail.comments.some(({ readAt }) => !readAt) && (
        <MarkRead {...page.action("read-comments")} attemptId={id} />
      )}
    </ClassFrame>
  );
}

async function Diagnosis({
  page: { locale },
  lab,
  attempt,
}: {
  page: ClassPage;
  lab: CatalogLab;
  attempt: Attempt;
}) {
  const { help } = insights[locale];
  const { known, pending } = await knownFailures(lab, [attempt]);
  if (pending > 0) return <Pending>{help.pending(pending)}</Pending>;
  const mistakes = likelyMistakes(lab, attempt, known);
  return (
    mistakes.length > 0 && (
      <Notice tone="info" title={help.likely}>
        <Mistakes locale={locale} mistakes={mistakes} />
      </Notice>
    )
  );
}

function Files({ page, lab, detail }: { page: ClassPage; lab?: CatalogLab; detail: Detail }) {
  const { files, attempt, report } = detail;
  const paths = [
    ...new Set([...(lab?.files.map(({ path }) => path) ?? []), ...Object.keys(files)]),
  ].filter((path) => path in files && !lab?.files.find((file) => file.path === path)?.readonly);
  const stage = report.tests.find(({ id }) => id === attempt.blocker)?.group;
  const relevant = lab?.files.find((file) => stage && file.stage === stage)?.path ?? paths[0];
  return paths.map((path) => {
    const notes = detail.comments
      .filter(({ file }) => file === path)
      .map((comment) => ({
        line: comment.line,
        content: <Comment key={comment.id} page={page} comment={comment} />,
      }));
    const form = {
      ...page.action("comment", { attemptId: attempt.id, file: path }),
      words: page.t.attempt.form,
    };
    return (
      <CodeFile
        key={path}
        path={path}
        text={files[path] ?? ""}
        open={path === relevant || notes.length > 0}
        notes={notes}
        commenting={page.editable ? form : undefined}
      />
    );
  });
}

function Comment({ page, comment }: { page: ClassPage; comment: Detail["comments"][number] }) {
  const { attempt: t } = page.t;
  return (
    <div id={comment.id} role="note" className={code.comment}>
      <strong>{comment.author.name}</strong> · {page.time(comment.createdAt)}
      {page.teaches && !comment.readAt && ` · ${t.unread}`}{" "}
      {page.editable && (
        <ActionDialog
          {...page.action("delete-comment", { commentId: comment.id })}
          label={t.deleteComment}
          subject={`${comment.file}:${comment.line}`}
          description={t.deleteText}
          kind="danger"
        />
      )}
      <p>{comment.text}</p>
    </div>
  );
}
