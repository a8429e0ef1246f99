import type { CourseLab } from "@/lib/content";
import type { LabManifest, Opening } from "@/lib/contract/lab";
import { stageName } from "@/lib/contract/stages";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import styles from "@/lib/ui/opening/opening.module.css";
import { TextFigure } from "../../_content/text-figure";
import { workspaceLab } from "../../labs/[lab]/workspace-lab";
import { findLab } from "@/lib/site/labs";
import { LazyOpening } from "./lazy-opening.client";

type OpeningLab = LabManifest & { readonly opening: Opening };

/** The lesson's first lab, if it begins at the top of the lesson. */
export async function openingLab([first]: readonly CourseLab[]): Promise<OpeningLab | undefined> {
  const lab = first && (await findLab(first.id));
  return lab?.opening && { ...lab, opening: lab.opening };
}

export async function LessonOpening({ lab, locale }: { lab: OpeningLab; locale: Locale }) {
  const { lesson, grading, workspace } = messages[locale];
  const { status, stop, failure, expected, actual } = grading;
  const { figure, steps, done } = lab.opening;
  return (
    // Naming the style sheet here sends it with the page, ahead of the opening's script.
    <div className={styles.room}>
      <LazyOpening
        key={lab.version}
        lab={workspaceLab(lab, locale)}
        grader={{
          bundleUrl: labBundleUrl(lab.id, lab.version),
          sandbox: sandboxUrls(await readSandboxIndex()),
        }}
        locale={locale}
        labHref={`/${locale}/labs/${lab.id}`}
        words={{
          ...lesson.opening,
          status,
          stop,
          failure,
          expected,
          actual,
          run: workspace.run.run,
          cancel: workspace.run.stop,
          code: workspace.edit.label.replace("{file}", lab.files[0]?.path ?? ""),
          stale: workspace.results.stale,
          progress: workspace.results.progress,
          place: workspace.results.place,
          stageDone: lesson.opening.stageDone.replace(
            "{stage}",
            stageName(lab.groups[0]?.title[locale] ?? ""),
          ),
        }}
        steps={steps.map(({ test, task, hint }) => ({
          test,
          task: inlineMarkup(task[locale]),
          hint: inlineMarkup(hint[locale]),
        }))}
        done={inlineMarkup(done[locale])}
        figure={
          <TextFigure name={figure.name} caption={figure.caption[locale]} locale={locale}>
            <p>{figure.text[locale]}</p>
          </TextFigure>
        }
      />
    </div>
  );
}
