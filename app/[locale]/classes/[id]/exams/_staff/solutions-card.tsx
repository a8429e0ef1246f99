import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/class-exams";
import { classNames } from "@/lib/ui/primitives/class-names";
import shared from "../../../_parts/classes.module.css";
import { ActionDialog } from "../../../_parts/forms.client";
import { SolutionsChoice } from "../_setup/solutions-choice";
import type { ExamProps } from "./frame";
import styles from "./staff.module.css";

/** Says whether students can see the solutions, and lets an instructor change that. */
export function SolutionsCard({ page, exam }: ExamProps): ReactNode {
  const words = messages[page.locale].solutions;
  return (
    <div className={classNames(shared.card, styles.time)}>
      <h3>{words.label}</h3>
      <p>
        {words.policies[exam.solutions]}
        <small>{exam.areSolutionsShown ? words.shown : words.hidden}</small>
      </p>
      {page.me.role === "instructor" && (
        <ActionDialog
          {...page.action("exam-solutions", { examId: exam.id })}
          label={words.change}
          description={words.text}
          submit={page.t.save}
          look={{ size: "small" }}
        >
          <SolutionsChoice locale={page.locale} current={exam.solutions} />
        </ActionDialog>
      )}
    </div>
  );
}
