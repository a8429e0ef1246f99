import { Fragment } from "react";
import { getAssignment } from "@/lib/classes/model/assignments";
import { findSimilar } from "@/lib/classes/reports/similarity";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { assignmentParam, getAttemptPath } from "../../../../_parts/attempt-path";
import styles from "../../../../_parts/classes.module.css";
import { DataTable } from "../../../../_parts/data-table";
import { ClassFrame } from "../../../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
  withQuery,
} from "../../../../_parts/open-page";

export const generateMetadata = createTitleMetadata(
  (_t, locale) => insights[locale].similarity.title,
);

const pairsShown = 100;
const percent = (share: number) => `${Math.floor(share * 100)}%`;

export default async function SimilarityPage(props: PageProps<"id" | "assignment">) {
  const { assignment: id } = await props.params;
  const page = await openClass(props, `/assignments/${id}/similarity`);
  const { t, locale, scope, base } = page;
  const { similarity } = insights[locale];
  const assignment = await hideIfForbidden(getAssignment(scope, id));
  const isWholeLab = (await props.searchParams).stages === "all";
  const { compared, tooShort, pairs, likeReference, sharedFiles, hasBrokenTexts, isPart } =
    await hideIfForbidden(findSimilar(scope, id, { isWholeLab }));

  return (
    <ClassFrame page={page} tab="assignments">
      <h2>
        {similarity.title} · {assignment.title[locale]}
      </h2>
      <Notice tone="info" title={similarity.hint}>
        {similarity.hintText} {isWholeLab ? similarity.wholeLab : similarity.ownStages}{" "}
        {sharedFiles.length > 0 && similarity.sharedFiles(sharedFiles)}
      </Notice>
      <p className={styles.block}>
        {similarity.summary(compared, pairs.length)}{" "}
        {pairs.length > pairsShown && similarity.top(pairsShown)}
      </p>
      {pairs.length > 0 && (
        <DataTable
          label={similarity.title}
          head={[t.people.students, similarity.shared, t.actions]}
        >
          {pairs.slice(0, pairsShown).map(({ a, b, share }) => (
            <tr key={a.attemptId + b.attemptId}>
              <th scope="row">
                {page.nameOf(a.student)} · {page.nameOf(b.student)}
              </th>
              <td>{percent(share)}</td>
              <td>
                <Link
                  href={withQuery(`${base}/compare`, {
                    a: a.attemptId,
                    b: b.attemptId,
                    ...(!isWholeLab && { [assignmentParam]: id }),
                  })}
                >
                  {similarity.compare}
                </Link>
              </td>
            </tr>
          ))}
        </DataTable>
      )}
      {likeReference.length > 0 && (
        <>
          <h3>{similarity.reference}</h3>
          <p className={styles.note}>{similarity.referenceText}</p>
          <DataTable label={similarity.reference} head={[t.person.name, similarity.shared]}>
            {likeReference.map(({ student, attemptId, share }) => (
              <tr key={attemptId}>
                <th scope="row">
                  <Link href={base + getAttemptPath(attemptId, id)}>{page.nameOf(student)}</Link>
                </th>
                <td>{percent(share)}</td>
              </tr>
            ))}
          </DataTable>
        </>
      )}
      {tooShort.length > 0 && (
        <p className={styles.block}>
          {hasBrokenTexts ? similarity.brokenTexts : similarity.tooShort(tooShort.length)}{" "}
          {tooShort.map(({ student, attemptId }, index) => (
            <Fragment key={attemptId}>
              {index > 0 && " · "}
              <Link href={base + getAttemptPath(attemptId, id)}>{page.nameOf(student)}</Link>
            </Fragment>
          ))}
        </p>
      )}
      {tooShort.length > 0 && isPart && !hasBrokenTexts && (
        <p className={styles.block}>
          <Link href={`${base}/assignments/${id}/similarity?stages=all`}>
            {similarity.compareWholeLab}
          </Link>
        </p>
      )}
    </ClassFrame>
  );
}
