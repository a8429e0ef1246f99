import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { getCourse, getLabTexts, getLesson, lessonsById, readyLessons } from "@/lib/content";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import { breakItPath } from "@/lib/contract/break-it";
import { allStages } from "@/lib/contract/open-problem";
import { isLocale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { mainId } from "@/lib/ui/shell/skip-link";
import { offersBreakIt } from "@/lib/site/break-it";
import { findOfferedLab } from "@/lib/site/labs";
import { reportUrl } from "@/lib/site/report-url";
import { WordsProvider } from "@/lib/ui/workspace/words";
import { ContentProblems } from "../../_content/content-problems";
import type { LocaleProps } from "../../page-locale";
import { langOf } from "../../_content/untranslated";
import { studyPlan } from "../../_progress/study-plan";
import { Assumes } from "../../_tracks/assumes";
import { positionsOf } from "../../_tracks/positions";
import { lessonsOf } from "../labs-by-module";
import { editorSetup } from "./editor-setup.server";
import { inCluster } from "./in-cluster";
import { borrowedUrl, solutionUrl, taskUrl } from "./solution-url";
import { LabText } from "./lab-text";
import styles from "./lab.module.css";
import { workspaceLab } from "./workspace-lab";
import { LabWorkspace } from "./workspace.client";

export async function generateMetadata({ params }: LocaleProps<"lab">): Promise<Metadata> {
  const { locale, lab: id } = await params;
  const lab = isLocale(locale) ? await findOfferedLab(id, locale) : null;
  return lab && isLocale(locale)
    ? { title: lab.title[locale], description: lab.summary[locale] }
    : {};
}

/** A lab's workspace. Texts are rendered here; the editor, the runner and what is kept in the browser are the client's. */
export default async function LabPage({ params }: LocaleProps<"lab">) {
  const { locale, lab: id } = await params;
  const lab = isLocale(locale) ? await findOfferedLab(id, locale) : null;
  if (!isLocale(locale) || !lab) notFound();

  const course = await getCourse(locale);
  const [lessonId] = lessonsOf(course, lab.id);
  const lessons = readyLessons(course);
  const assumed = lessons.flatMap(({ labs }) => labs).find((each) => each.id === lab.id)?.assumes;
  // The lab's own lesson has a tab, so it alone does not need an overview.
  const assumesMore = assumed?.some((each) => each !== lessonId);

  const reportUrls = allStages(lab).map(({ id, title }) => [
    id,
    reportUrl(
      course,
      `${lab.title[locale]} · ${title[locale]}`,
      `/${locale}/labs/${lab.id}#stage-${id}`,
    ),
  ]);

  const [texts, lesson, setup, sandbox] = await Promise.all([
    getLabTexts(lab.id, locale),
    lessonId ? getLesson(lessonId, locale) : null,
    editorSetup(locale, lab),
    readSandboxIndex(),
  ]);
  const found = texts?.ok ? texts.value : { instructions: null, hints: [] };
  const breakItHref = (await offersBreakIt(lab)) ? `/${locale}${breakItPath(lab.id)}` : undefined;

  return (
    <main id={mainId} tabIndex={-1} className={styles.page}>
      <WordsProvider
        locale={locale}
        workspace={messages[locale].workspace}
        grading={messages[locale].grading}
      >
        {/* While it is written, a lab changes under the open page: then the workspace begins anew, from the draft that is kept. */}
        <LabWorkspace
          key={lab.version}
          lab={{ ...workspaceLab(lab, locale), breakItHref }}
          grader={{ bundleUrl: labBundleUrl(lab.id, lab.version), sandbox: sandboxUrls(sandbox) }}
          solutionUrl={solutionUrl(locale, lab.id)}
          taskUrl={taskUrl(locale, lab.id)}
          borrowedUrl={borrowedUrl(locale, lab)}
          inCluster={await inCluster(lab.id, locale)}
          setup={setup}
          locale={locale}
          plan={studyPlan(course, locale)}
          positions={positionsOf(course.tracks, { kind: "lab", id: lab.id }, locale)}
          assumes={
            assumesMore && <Assumes locale={locale} lessons={lessonsById(course, assumed ?? [])} />
          }
          reports={{ label: messages[locale].site.report, urls: Object.fromEntries(reportUrls) }}
          instructions={
            <>
              <ContentProblems locale={locale} issues={texts?.issues ?? []} />
              {found.instructions && (
                <LabText text={found.instructions} locale={locale} stages={allStages(lab)} />
              )}
            </>
          }
          hints={found.hints.map((hint) => ({
            title: hint.title,
            isAdded: hint.isAdded,
            body: <LabText text={hint} locale={locale} />,
          }))}
          lesson={
            lesson?.ok
              ? {
                  title: lesson.value.title,
                  lang: langOf(lesson.value),
                  // Past the opening, which is this lab again.
                  href: `/${locale}/learn/${lesson.value.id}${lab.opening ? "#lesson-text" : ""}`,
                  body: <LabText text={lesson.value} locale={locale} />,
                }
              : undefined
          }
        />
      </WordsProvider>
    </main>
  );
}
