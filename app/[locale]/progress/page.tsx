import { swappableParts } from "@/cluster/ui/parts";
import { getViewer, type Viewer } from "@/lib/auth";
import { isStaticSite } from "@/lib/browser/site-url";
import { courseHas, getCourse, getAllMissions } from "@/lib/content";
import type { CourseHas } from "@/lib/i18n/course-has";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as staticSite from "@/lib/i18n/messages/static-site";
import type { SourceFiles } from "@/lib/contract/report";
import { missionLab } from "@/lib/contract/mission";
import { getDraft, listDrafts, listSubmissions } from "@/lib/progress";
import { findChosenBreakIt } from "@/lib/site/break-it";
import { EmptyState } from "@/lib/ui/primitives/empty-state";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { labsIn } from "@/lib/ui/progress/done";
import styles from "@/lib/ui/progress/progress.module.css";
import { SubmissionsTable } from "@/lib/ui/progress/submissions-table";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { NoSession } from "../_account/no-session.client";
import { accountDone, progressModules } from "../_progress/account-done.server";
import { planWithFormerSteps } from "../_progress/study-plan";
import { hasCluster } from "../labs/cluster/listing";
import { ChosenTrack } from "./chosen-track";
import { LiveOverview } from "./overview.client";
import { isRemovedLab } from "./removed-labs";
import { RemovedLabs } from "./removed-labs.client";
import { renderGoalMarks } from "./submission-marks";
import { WorkFile } from "./work-file.client";

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].progress.title,
}));

export default async function ProgressPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const viewer = await getViewer();
  const text = messages[locale].progress;

  const [course, modules, done, mayBoot] = await Promise.all([
    getCourse(locale),
    progressModules(locale),
    viewer && accountDone(viewer),
    hasCluster(locale),
  ]);
  const has = courseHas(course);
  const titles = Object.fromEntries(labsIn(modules).map(({ id, title }) => [id, title]));
  const labs = Object.keys(titles);

  const drafted = viewer ? (await listDrafts(database(), viewer)).map(({ lab }) => lab) : [];
  const removed = viewer
    ? await draftsOf(
        viewer,
        drafted.filter((lab) => isRemovedLab(lab, labs)),
      )
    : [];

  return (
    <Page className={styles.page}>
      {!viewer && <NoSession />}
      <WorkFile
        locale={locale}
        has={has}
        hasAccount={Boolean(viewer)}
        labs={{ ...Object.fromEntries(drafted.map((lab) => [lab, lab])), ...titles }}
      >
        <ChosenTrack locale={locale} />
        <LiveOverview
          locale={locale}
          has={has}
          modules={modules}
          account={done}
          clusterParts={mayBoot ? swappableParts.map(({ lab }) => lab) : []}
          plan={planWithFormerSteps(course, locale)}
          note={
            !viewer && (
              <>
                {text.guest.title} · <a href="#keep">{text.keep}</a>
              </>
            )
          }
        />
        {viewer && <Submissions locale={locale} viewer={viewer} />}
        <RemovedLabs locale={locale} labs={labs} inAccount={removed} />
        <h2 id="keep" className={styles.heading}>
          {text.keep}
        </h2>
        {!viewer && <GuestWarning locale={locale} has={has} />}
      </WorkFile>
    </Page>
  );
}

function draftsOf(
  viewer: Viewer,
  labs: readonly string[],
): Promise<{ lab: string; files: SourceFiles }[]> {
  return Promise.all(
    labs.map(async (lab) => ({
      lab,
      files: (await getDraft(database(), viewer, lab))?.files ?? {},
    })),
  );
}

function GuestWarning({ locale, has }: { locale: Locale; has: CourseHas }) {
  const text = messages[locale].progress.guest;
  const offer = has.labs ? text.text : text.textWithoutLabs;
  return (
    <aside className={styles.offer}>
      <p>
        <strong>{text.title}</strong>
        {isStaticSite() ? staticSite[locale].progress : offer}
        <span className={styles.expiry}>{text.expiry}</span>
      </p>
      {!isStaticSite() && (
        <div className={styles.actions}>
          <LinkButton kind="primary" href={`/${locale}/sign-up?next=/${locale}/progress`}>
            {text.signUp}
          </LinkButton>
          <LinkButton href={`/${locale}/sign-in?next=/${locale}/progress`}>
            {text.signIn}
          </LinkButton>
        </div>
      )}
    </aside>
  );
}

async function Submissions({ locale, viewer }: { locale: Locale; viewer: Viewer }) {
  const text = messages[locale].progress;
  const [submissions, course, missions] = await Promise.all([
    listSubmissions(database(), viewer),
    getCourse(locale),
    getAllMissions(),
  ]);
  const titles = new Map(
    course.modules
      .flatMap((module) => module.lessons.flatMap((lesson) => lesson.labs))
      .map((lab) => [lab.id, lab.title]),
  );
  for (const { id, title } of missions) titles.set(missionLab(id), title[locale]);
  for (const id of new Set(submissions.map(({ lab }) => lab))) {
    const chosen = await findChosenBreakIt(id);
    if (chosen) titles.set(id, chosen.exercise.title[locale]);
  }
  if (submissions.length === 0 && !courseHas(course).labs) return null;
  if (submissions.length === 0) {
    return (
      <EmptyState title={text.noSubmissions}>
        <p>{text.noSubmissionsText}</p>
      </EmptyState>
    );
  }
  const marks = await renderGoalMarks(viewer, submissions, locale);
  const rows = submissions.map((entry) => ({
    ...entry,
    mark: marks.get(entry.id),
    labTitle: titles.get(entry.lab) ?? entry.lab,
    href: `/${locale}/progress/submissions/${entry.id}`,
  }));
  return (
    <>
      <h2 className={styles.heading}>{text.submissions}</h2>
      <SubmissionsTable locale={locale} rows={rows} />
    </>
  );
}
