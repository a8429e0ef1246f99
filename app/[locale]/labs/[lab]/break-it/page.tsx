import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { getCourse, getLabTexts } from "@/lib/content";
import { toStageReference } from "@/lib/contract/split-stages";
import { milestoneStages } from "@/lib/contract/stages";
import { readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import { isLocale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as breakIt from "@/lib/i18n/messages/break-it";
import { breakItOf } from "@/lib/site/break-it";
import { findOfferedLab } from "@/lib/site/labs";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { WordsProvider } from "@/lib/ui/workspace/words";
import type { LocaleProps } from "../../../page-locale";
import { studyPlan } from "../../../_progress/study-plan";
import { positionsOf } from "../../../_tracks/positions";
import { editorSetup } from "../editor-setup.server";
import { LabText } from "../lab-text";
import { BreakItExercise } from "./exercise.client";
import { fileUrl } from "./files";
import { SuspectFiles } from "./suspect-files.client";

async function find({ params }: LocaleProps<"lab">) {
  const { locale, lab: id } = await params;
  if (!isLocale(locale)) return undefined;
  const lab = await findOfferedLab(id, locale);
  const exercise = lab && (await breakItOf(lab));
  return lab && exercise ? { locale, lab, exercise } : undefined;
}

export async function generateMetadata(props: LocaleProps<"lab">): Promise<Metadata> {
  const found = await find(props);
  if (!found) return {};
  return { title: found.exercise.title[found.locale], description: breakIt[found.locale].lead };
}

/** The exercise's texts. The faulty version is not in the page: the browser asks for it when the student starts. */
export default async function BreakItPage(props: LocaleProps<"lab">) {
  const found = await find(props);
  if (!found) notFound();
  const { locale, lab, exercise } = found;
  const { lead, guide } = breakIt[locale];
  const [course, texts, setup, sandbox] = await Promise.all([
    getCourse(locale),
    getLabTexts(lab.id, locale),
    editorSetup(locale),
    readSandboxIndex(),
  ]);
  const contract = texts?.ok ? texts.value.instructions : null;

  return (
    <WordsProvider
      locale={locale}
      workspace={messages[locale].workspace}
      grading={messages[locale].grading}
    >
      <BreakItExercise
        key={exercise.version}
        locale={locale}
        title={exercise.title[locale]}
        parent={{
          id: lab.id,
          title: lab.title[locale],
          stages: lab.groups.map(toStageReference),
          basics: lab.milestone && milestoneStages(lab),
        }}
        stagesByFile={exercise.stagesByFile}
        plan={studyPlan(course, locale)}
        positions={positionsOf(course.tracks, { kind: "break-it", id: lab.id }, locale)}
        ownUrl={fileUrl(locale, lab.id, "own")}
        bugs={exercise.bugs.map(({ number, neededStages, resemblesExperiment }) => ({
          number,
          neededStages,
          ...(resemblesExperiment && { resemblesExperiment }),
          url: fileUrl(locale, lab.id, number),
        }))}
        grader={{ bundleUrl: fileUrl(locale, lab.id, "bundle"), sandbox: sandboxUrls(sandbox) }}
        setup={setup}
      >
        <p>{lead}</p>
        <h2>{guide.files}</h2>
        <p>{guide.filesText}</p>
        <SuspectFiles paths={exercise.suspectFiles} />
        <h2>{guide.test}</h2>
        <p>{inlineMarkup(exercise.setup[locale])}</p>
        <ul>
          {exercise.steps.map((step) => (
            <li key={step[locale]}>{inlineMarkup(step[locale])}</li>
          ))}
        </ul>
        <p>{inlineMarkup(guide.rules(exercise.maxSteps))}</p>
        {contract && (
          <>
            <h2>{guide.contract}</h2>
            <p>{guide.contractText}</p>
            <details>
              <summary>{lab.title[locale]}</summary>
              <LabText text={contract} locale={locale} />
            </details>
          </>
        )}
      </BreakItExercise>
    </WordsProvider>
  );
}
