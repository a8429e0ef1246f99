import type { ReactNode } from "react";
import type { ExamOverview } from "@/lib/classes/reports/exam-overview";
import * as messages from "@/lib/i18n/messages/class-exams";
import { Link } from "@/lib/ui/primitives/link";
import progress from "@/lib/ui/progress/progress.module.css";
import shared from "../../../_parts/classes.module.css";
import { pathOfExam } from "../../../_parts/exam-path";
import { ClassFrame } from "../../../_parts/frame";
import type { ClassPage } from "../../../_parts/open-page";
import { LiveUpdates } from "./live.client";
import { refreshInterval } from "./summary";

export interface ExamProps {
  page: ClassPage;
  exam: ExamOverview;
}

interface Props extends ExamProps {
  /** The task or student of a page below the overview. */
  subject?: string;
  facts: readonly (string | false)[];
  buttons?: ReactNode;
  children: ReactNode;
}

export const examPath = ({ page, exam }: ExamProps): string =>
  pathOfExam(page.base, exam.kind, exam.id);

export const examTitle = ({ page, exam }: ExamProps): string => exam.shownTitle[page.locale];

/** The heading of the staff's pages for an exam. It keeps them up to date while results can change. */
export function ExamFrame({ page, exam, subject, facts, buttons, children }: Props): ReactNode {
  const intervalMs = page.me.class.archivedAt ? undefined : refreshInterval(exam);
  const title = examTitle({ page, exam });
  return (
    <ClassFrame page={page} tab="assignments">
      <div className={shared.bar}>
        <h2>
          {subject ? <Link href={examPath({ page, exam })}>{title}</Link> : title}
          {subject && ` · ${subject}`}
        </h2>
        {buttons}
      </div>
      <div className={progress.facts}>
        {facts.map((fact) => fact && <span key={fact}>{fact}</span>)}
        {intervalMs !== undefined && (
          <LiveUpdates
            url={`/api/classes/${page.scope.classId}/exams/${exam.id}`}
            intervalMs={intervalMs}
            words={messages[page.locale].live}
          />
        )}
      </div>
      {children}
    </ClassFrame>
  );
}
