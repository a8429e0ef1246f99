import type { ReactNode } from "react";
import { MdxText } from "@/app/[locale]/_content/mdx-text";
import { UntranslatedNotice } from "@/app/[locale]/_content/untranslated";
import type { CompiledMdx, MdxSection } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import { pagesOfSections } from "@/lib/ui/workspace/task-pages";
import { TaskSection } from "@/lib/ui/workspace/task-section";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

interface Props {
  readonly text: CompiledMdx;
  readonly locale: Locale;
  /** The lab's stages, for a text that is shown one stage at a time. */
  readonly stages?: WorkspaceLab["groups"];
}

/** Renders a text that is shown beside the editor: the instructions, a hint or the lesson. */
export function LabText({ text, locale, stages }: Props): ReactNode {
  return (
    <>
      <UntranslatedNotice text={text} locale={locale} />
      <MdxText text={text} locale={locale} arrange={stages && ((all) => byStage(all, stages))} />
    </>
  );
}

function byStage(sections: readonly MdxSection[], stages: WorkspaceLab["groups"]): ReactNode {
  const headings = sections.map(({ heading }) => heading);
  return pagesOfSections(headings, stages).map((pages, index) => (
    <TaskSection key={index} pages={pages}>
      {sections[index]?.body}
    </TaskSection>
  ));
}
