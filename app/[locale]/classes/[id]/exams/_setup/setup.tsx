import type { ReactNode } from "react";
import { listSections } from "@/lib/classes/actions/members";
import type { Fields } from "@/lib/classes/model/edits";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { pathOfExam } from "../../../_parts/exam-path";
import { ClassFrame } from "../../../_parts/frame";
import type { ClassPage } from "../../../_parts/open-page";
import type { ExamFormState } from "./draft";
import { ExamForm } from "./exam-form.client";
import { examModules, listAssignedWork } from "./modules";

interface Props {
  page: ClassPage;
  draft: ExamFormState;
  /** The exam to edit. */
  exam?: { id: string; isLocked: boolean; stored: Fields };
}

/** The page that creates or edits an exam or a problem set. The caller has checked that the viewer may. */
export async function ExamSetup({ page, draft, exam }: Props): Promise<ReactNode> {
  const { t, locale } = page;
  const kind = draft.tries === undefined ? "exam" : "problem-set";
  const { setup } = getExamWords(locale, { kind });
  const [modules, assigned, sections] = await Promise.all([
    examModules(page, { id: exam?.id, kind }),
    kind === "exam" ? listAssignedWork(page) : [],
    listSections(page.scope),
  ]);
  const action = page.action("save-exam", { examId: exam?.id });
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{exam ? setup.editTitle : setup.title}</h2>
      <ExamForm
        {...action}
        // A new exam and a new problem set each keep their own draft.
        draftKey={kind === "exam" ? action.draftKey : `${action.draftKey} ${kind}`}
        stored={exam?.stored}
        next={pathOfExam(page.base, kind, exam?.id ?? "{id}")}
        submit={exam ? t.save : setup.submit}
        initial={draft}
        isLocked={exam?.isLocked ?? false}
        modules={modules}
        assigned={assigned}
        questionUrls={{
          list: page.action("list-questions").url,
          preview: page.action("preview-question").url,
        }}
        sections={sections}
        words={{
          remove: t.remove,
          penalty: t.assignments.penalty,
          optional: t.optional,
          zone: t.zone(page.me.class.timeZone),
        }}
      />
    </ClassFrame>
  );
}
