import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { getExaminedAttempt, listExaminedStages } from "@/lib/classes/reports/oral-check";
import { listMarkingLinks } from "@/lib/classes/reports/marking-sheet";
import { listStageFiles } from "@/lib/contract/stage-code";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import * as messages from "@/lib/i18n/messages/class-oral";
import { findLab } from "@/lib/site/labs";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import progress from "@/lib/ui/progress/progress.module.css";
import { assignmentParam, getAttemptPath } from "../../../../_parts/attempt-path";
import classes from "../../../../_parts/classes.module.css";
import { CodeFile } from "../../../../_parts/code-file";
import { ClassFrame } from "../../../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
  withQuery,
} from "../../../../_parts/open-page";
import styles from "./oral.module.css";
import { OralSheet } from "./sheet.client";

export const generateMetadata = createTitleMetadata((_, locale) => messages[locale].title);

/** Questions about one student's own code. The page shows no score, because the student sees it. */
export default async function OralCheckPage(props: PageProps<"id" | "attempt">) {
  const { attempt: id } = await props.params;
  const page = await openClass(props, `/attempts/${id}/oral`);
  const { locale, base, scope, query } = page;
  const words = messages[locale];
  const assignmentId = query[assignmentParam];

  const { student, attempt, files, report, work } = await hideIfForbidden(
    getExaminedAttempt(scope, id, assignmentId),
  );
  const [lab, columns] = await Promise.all([
    findLab(attempt.lab),
    listMarkingLinks(scope, student.id),
  ]);

  // `?set=` numbers the set of questions, from 1. Another number draws another set.
  const draw = /^[1-9]\d{0,5}$/.test(query.set ?? "") ? Number(query.set) : 1;
  const examined = work.filter((each) => listExaminedStages(attempt, [each]).length > 0);
  const stages = listExaminedStages(attempt, work);
  const subject = examined.length === 1 ? examined[0]?.assignment : lab;
  const workTitle = subject?.title[locale] ?? attempt.lab;

  return (
    <ClassFrame page={page} tab="gradebook">
      <div className={classes.bar}>
        <h2>
          {words.title} · {page.nameOf(student)} ·{" "}
          <Link href={base + getAttemptPath(id, assignmentId)}>{workTitle}</Link>
        </h2>
        {columns.map(({ title, path }) => (
          <LinkButton
            key={path}
            size="small"
            className={styles.screenOnly}
            href={`/${locale}${path}`}
          >
            {words.marks(title[locale])}
          </LinkButton>
        ))}
      </div>
      <p className={progress.facts}>
        <span>{words.submitted(page.time(attempt.at))}</span>
        <span>{words.set(draw)}</span>
      </p>
      {lab ? (
        <OralSheet
          key={`${id} ${assignmentId} ${draw}`}
          locale={locale}
          subject={`${page.nameOf(student)} · ${workTitle} · ${words.set(draw)}`}
          otherSet={withQuery(`${base}/attempts/${id}/oral`, {
            [assignmentParam]: assignmentId ?? "",
            set: String(draw + 1),
          })}
          labMessages={lab.messages}
          setup={{
            id,
            draw,
            files,
            stages,
            paths: stages.flatMap((stage) => listStageFiles(lab, stage)),
            seed: report.seed,
            starters: [lab.starter, lab.translated.zh],
            grader: {
              lab: workspaceLab(lab, "en"),
              bundleUrl: labBundleUrl(lab.id, lab.version),
              sandbox: sandboxUrls(await readSandboxIndex()),
            },
          }}
        />
      ) : (
        <Notice tone="warn">{words.noLab}</Notice>
      )}
      <div className={styles.screenOnly}>
        <p className={classes.note}>
          {words.note} {columns.length === 0 && !page.me.class.archivedAt && words.noColumn}
        </p>
        {lab && <h3 className={styles.heading}>{words.files}</h3>}
        {lab?.files.map(
          ({ path, readonly }) =>
            !readonly && <CodeFile key={path} path={path} text={files[path] ?? ""} open={false} />,
        )}
      </div>
    </ClassFrame>
  );
}
