import { compareAttempts } from "@/lib/classes/reports/similarity";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { assignmentParam, getAttemptPath } from "../../_parts/attempt-path";
import styles from "../../_parts/classes.module.css";
import { CodeFile } from "../../_parts/code-file";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";

export const generateMetadata = createTitleMetadata(
  (_t, locale) => insights[locale].similarity.compare,
);

export default async function ComparePage(props: PageProps<"id">) {
  const page = await openClass(props, "/assignments");
  const { a = "", b = "", [assignmentParam]: assignmentId } = page.query;
  const sides = await hideIfForbidden(compareAttempts(page.scope, a, b, assignmentId));
  const { similarity } = insights[page.locale];
  return (
    <ClassFrame page={page} tab="assignments" isWide>
      <Notice tone="info" title={similarity.hint}>
        {similarity.marked}
      </Notice>
      <div className={styles.sides}>
        {sides.map(({ student, attempt, files }, index) => (
          <section key={index}>
            <h2>
              {page.nameOf(student)} ·{" "}
              <Link href={page.base + getAttemptPath(attempt.id, assignmentId)}>
                {page.time(attempt.at)}
              </Link>
            </h2>
            {files.map((file) => (
              <CodeFile key={file.path} {...file} open={file.marked.length > 0} />
            ))}
          </section>
        ))}
      </div>
    </ClassFrame>
  );
}
