import { ArrowDown } from "lucide";
import type { ReactNode } from "react";
import type { CourseLab } from "@/lib/content";
import type { LabManifest, Opening } from "@/lib/contract/lab";
import { stageName } from "@/lib/contract/stages";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import { fill } from "@/lib/i18n/fill";
import { messages } from "@/lib/i18n/messages";
import lessonStyles from "@/lib/ui/lesson/lesson.module.css";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import styles from "@/lib/ui/opening/opening.module.css";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { TextFigure } from "../../_content/text-figure";
import type { StudyPlan } from "../../_progress/next-step";
import { ByTrack } from "../../_tracks/by-track.client";
import { ExceptOnTracks, OnTracks } from "../../_tracks/on-tracks";
import { workspaceLab } from "../../labs/[lab]/workspace-lab";
import { findLab } from "@/lib/site/labs";
import { primerPage } from "@/lib/site/primer";
import { LazyOpening } from "./lazy-opening.client";

type OpeningLab = LabManifest & { readonly opening: Opening };

/** The lesson's first lab, if it begins at the top of the lesson. */
export async function openingLab([first]: readonly CourseLab[]): Promise<OpeningLab | undefined> {
  const lab = first && (await findLab(first.id));
  return lab?.opening && { ...lab, opening: lab.opening };
}

interface Props {
  readonly lab: OpeningLab;
  readonly plan: StudyPlan;
  /** The ids of the tracks on which the exercise is folded away. */
  readonly foldedOn: readonly string[];
  /** The lesson's title. */
  readonly children: ReactNode;
}

/** The title, the exercise below it, and a way past the exercise. */
export function LessonOpening({ lab, plan, foldedOn, children }: Props) {
  const words = messages[plan.locale].lesson.opening;
  const exercise = <Exercise lab={lab} plan={plan} />;
  return (
    <>
      <div className={lessonStyles.openingTitle}>
        <div>{children}</div>
        <ExceptOnTracks ids={foldedOn}>
          <LinkButton href="#lesson-text" className={lessonStyles.skipOpening}>
            {words.skip} <Icon of={ArrowDown} />
          </LinkButton>
        </ExceptOnTracks>
      </div>
      <ExceptOnTracks ids={foldedOn}>
        <ByTrack ids={foldedOn} otherwise={exercise} />
      </ExceptOnTracks>
      <OnTracks ids={foldedOn}>
        <details className={lessonStyles.foldedOpening}>
          <summary>{words.folded}</summary>
          <ByTrack ids={foldedOn}>{exercise}</ByTrack>
        </details>
      </OnTracks>
    </>
  );
}

async function Exercise({ lab, plan }: Pick<Props, "lab" | "plan">) {
  const { locale } = plan;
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
        plan={plan}
        locale={locale}
        labHref={`/${locale}/labs/${lab.id}`}
        primer={await primerPage(locale)}
        words={{
          ...lesson.opening,
          status,
          stop,
          failure,
          expected,
          actual,
          run: workspace.run.run,
          cancel: workspace.run.stop,
          code: fill(workspace.edit.label, { file: lab.files[0]?.path ?? "" }),
          stale: workspace.results.stale,
          progress: workspace.results.progress,
          place: workspace.results.place,
          stageDone: fill(lesson.opening.stageDone, {
            stage: stageName(lab.groups[0]?.title[locale] ?? ""),
          }),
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
