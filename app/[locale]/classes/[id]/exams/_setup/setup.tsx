import type { ReactNode } from "react";
import { sectionsOf } from "@/lib/classes/reports/filter";
import { listMembers } from "@/lib/classes/actions/members";
import type { Fields } from "@/lib/classes/model/edits";
import * as messages from "@/lib/i18n/messages/class-exams";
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

/** The page that creates or edits an exam. The caller has checked that the viewer may. */
export async function ExamSetup({ page, draft, exam }: Props): Promise<ReactNode> {
  const { t, locale } = page;
  const { setup } = messages[locale];
  const [modules, assigned, members] = await Promise.all([
    examModules(page),
    listAssignedWork(page),
    listMembers(page.scope),
  ]);
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{exam ? setup.editTitle : setup.title}</h2>
      <ExamForm
        {...page.action("save-exam", { examId: exam?.id })}
        stored={exam?.stored}
        next={`${page.base}/exams/${exam?.id ?? "{id}"}`}
        submit={exam ? t.save : setup.submit}
        initial={draft}
        isLocked={exam?.isLocked ?? false}
        modules={modules}
        assigned={assigned}
        questionUrls={{
          list: page.action("list-questions").url,
          preview: page.action("preview-question").url,
        }}
        sections={sectionsOf(members)}
        words={{
          remove: t.remove,
          optional: t.optional,
          zone: t.zone(page.me.class.timeZone),
        }}
      />
    </ClassFrame>
  );
}
