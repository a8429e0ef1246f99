import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { examIdOf } from "@/lib/classes/model/kinds";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import progress from "@/lib/ui/progress/progress.module.css";
import { AssignmentLink } from "../../../../../_parts/assignment-link";
import { CommentThread } from "../../../../../_parts/comments";
import { ClassFrame } from "../../../../../_parts/frame";
import { flagsOf, markOf } from "../../../../../_parts/marks";
import { hideIfForbidden, type ClassPage } from "../../../../../_parts/open-page";

interface Props {
  page: ClassPage;
  examId: string;
  memberId: string;
}

/** A student's score and comments. It has no tasks, so it needs no released solutions. */
export async function OwnResult({ page, examId, memberId }: Props): Promise<ReactNode> {
  const { t, locale } = page;
  const { work } = await hideIfForbidden(getStudentRecord(page.scope, memberId));
  const { assignment, result } =
    work.find((each) => examIdOf(each.assignment) === examId) ?? notFound();
  return (
    <ClassFrame page={page} tab="gradebook">
      <h2>
        <AssignmentLink locale={locale} assignment={assignment} />
      </h2>
      <div className={progress.facts}>
        <StatusMark status={markOf[result.status]}>{t.status[result.status]}</StatusMark>
        <span>
          {t.work.score}{" "}
          <strong>{`${result.counts ? result.score : "–"}/${result.maximum}`}</strong>
        </span>
        {flagsOf(page, result).map((flag) => (
          <span key={flag}>{flag}</span>
        ))}
      </div>
      <CommentThread page={page} thread={{ examId, memberId }} />
    </ClassFrame>
  );
}
