import type { ReactNode } from "react";
import { listEndangeredExams } from "@/lib/classes/secrecy/secret-questions";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../../../_parts/classes.module.css";
import { ActionDialog } from "../../../_parts/forms.client";
import { namesOf } from "../../../_parts/gaps";
import type { ExamProps } from "./frame";
import styles from "./staff.module.css";
import { byName, mayStillSit } from "./summary";

/** Says whether students can see the solutions, and lets an instructor change that. */
export async function SolutionsCard({ page, exam }: ExamProps): Promise<ReactNode> {
  const words = getExamWords(page.locale, exam).solutions;
  const { id: examId, solutions, areSolutionsShown, isClosed } = exam;
  const isArchived = page.me.class.archivedAt !== null;
  const canRelease = isClosed && !areSolutionsShown && !isArchived;
  const state = areSolutionsShown ? words.shown : words.hidden[solutions];
  const endangered = canRelease ? await listEndangeredExams(page.scope, examId) : [];
  const waiting = byName(exam.rows)
    .filter(mayStillSit)
    .map(({ student }) => student);
  return (
    <div className={classNames(shared.card, styles.time)}>
      <h3>{words.label}</h3>
      <p>
        {isArchived ? words.archived : state}
        {!isClosed && solutions === "withheld" && <small>{words.notYet}</small>}
      </p>
      {page.me.role === "instructor" && (
        <div className={shared.names}>
          {canRelease && (
            <ActionDialog
              {...page.action("exam-solutions", { examId, solutions: "after-close" })}
              label={words.release}
              description={words.releaseText}
              look={{ size: "small" }}
            >
              {waiting.length > 0 && (
                <Notice tone="warn">{words.waiting(namesOf(waiting, page))}</Notice>
              )}
              {endangered.length > 0 && <Notice tone="warn">{words.shared(endangered)}</Notice>}
            </ActionDialog>
          )}
          {solutions !== "withheld" && (
            <ActionDialog
              {...page.action("exam-solutions", { examId, solutions: "withheld" })}
              label={words.withhold}
              description={words.withholdText}
              look={{ size: "small" }}
            />
          )}
        </div>
      )}
    </div>
  );
}
