import { notFound } from "next/navigation";
import { getRoomCode } from "@/lib/classes/reports/exam-overview";
import * as messages from "@/lib/i18n/messages/class-exams";
import { mainId } from "@/lib/ui/shell/skip-link";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../_parts/open-page";
import { LiveUpdates } from "../../_staff/live.client";
import styles from "../../_staff/staff.module.css";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].code.title);

/** One section's room code, for a projector. The page has no names, no scores and no link to them. */
export default async function RoomCodePage(props: PageProps<"id" | "exam">) {
  const { exam: examId } = await props.params;
  const { locale, scope, query } = await openClass(props, `/exams/${examId}/code`);
  const words = messages[locale];
  const { title, section, code } = await hideIfForbidden(getRoomCode(scope, examId, query["room"]));
  if (code === undefined) notFound();
  return (
    <main id={mainId} tabIndex={-1} className={styles.projector}>
      <h1>{`${words.code.title} · ${title} · ${section || words.times.everyone}`}</h1>
      <p className={styles.projected} translate="no">
        {code}
      </p>
      <LiveUpdates
        url={`/api/classes/${scope.classId}/exams/${examId}`}
        intervalMs={10_000}
        words={words.live}
      />
    </main>
  );
}
