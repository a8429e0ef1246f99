import type { ReactNode } from "react";
import type { CourseProblem } from "@/lib/classes/course/problems";
import { hasPaper } from "@/lib/classes/model/kinds";
import * as messages from "@/lib/i18n/messages/course-changes";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";
import { RepairDialog } from "./repair-dialog";

interface Props {
  page: ClassPage;
  problems: readonly CourseProblem[];
}

const repairs = {
  key: ["new-key", "full-credit", "keep"],
  "key-and-prompt": ["new-key", "full-credit", "keep"],
  text: ["keep", "full-credit"],
  public: ["keep", "full-credit"],
} as const;

/** Tells the staff where the class no longer matches the course, and leads to each remedy. */
export function CourseChanges({ page, problems }: Props): ReactNode {
  if (problems.length === 0) return null;
  const { locale, base } = page;
  const words = messages[locale];
  const nameOf = ({ title, section }: CourseProblem["assignment"]) =>
    words.named(title[locale], section);
  // An upgrade can change every lab's grader, so those labs share one entry.
  const regrades = problems.filter(({ kind }) => kind === "tests");
  const others = problems.filter(({ kind }) => kind !== "tests");

  return (
    <Notice tone={others.length > 0 ? "warn" : "info"} title={words.title} className={styles.block}>
      <ul className={styles.list}>
        {others.map(({ kind, assignment, text, question }) => (
          <li key={assignment.id + text.en}>
            <strong>
              {kind === "pool" || question ? (
                <Link href={`/${locale}${assignment.path}`}>{nameOf(assignment)}</Link>
              ) : (
                nameOf(assignment)
              )}
            </strong>
            <span className={styles.grow}>{text[locale]}</span>
            {question && hasPaper(assignment) && (
              <RepairDialog
                page={page}
                entry={{
                  examId: assignment.exam,
                  source: question.source,
                  notice: question.change === "public" ? "public" : "edited",
                }}
                prompt={question.prompt?.[locale]}
                choices={repairs[question.change]}
                look={{ kind: "secondary" }}
              />
            )}
            {kind === "lab" && page.editable && (
              <>
                <ActionDialog
                  {...page.action("keep-stages", { assignmentId: assignment.id })}
                  label={words.keep}
                  subject={nameOf(assignment)}
                  description={words.keepText}
                  look={{ kind: "secondary" }}
                />
                <ActionDialog
                  {...page.action("adopt-lab", { assignmentId: assignment.id })}
                  label={words.adopt}
                  subject={nameOf(assignment)}
                  description={words.adoptText}
                  look={{ kind: "secondary" }}
                />
              </>
            )}
          </li>
        ))}
        {regrades.length > 0 && (
          <li>
            {words.regrade}
            {regrades.map(({ assignment }) => (
              <Link key={assignment.id} href={`${base}/assignments/${assignment.id}/regrade`}>
                {nameOf(assignment)}
              </Link>
            ))}
          </li>
        )}
      </ul>
    </Notice>
  );
}
