import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { cloneElement, Fragment, type ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import { getLesson, renderMdxSections, type Lesson } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as lectureMessages from "@/lib/i18n/messages/lecture";
import { descendantsOf } from "@/lib/ui/lecture/blocks";
import type { ScreenKind } from "@/lib/ui/lecture/fit";
import { Lecture, type ScreenLabel } from "@/lib/ui/lecture/lecture";
import "@/lib/ui/lecture/lecture.css";
import { planLecture, type PlannedScreen } from "@/lib/ui/lecture/plan";
import { PrintedLesson } from "@/lib/ui/lecture/printed-lesson";
import { Screen, TerminalScreens } from "@/lib/ui/lecture/screen";
import lessonStyles from "@/lib/ui/lesson/lesson.module.css";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import prose from "@/lib/ui/mdx/prose.module.css";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Page } from "@/lib/ui/shell/page";
import { ContentProblems } from "../../../_content/content-problems";
import { MdxText, textComponents } from "../../../_content/mdx-text";
import { TextStyles, wrapInLayout } from "../../../_content/text-islands";
import { langOf } from "../../../_content/untranslated";
import { pageLocale, type LocaleProps } from "../../../page-locale";
import { lectureComponents } from "./components";

interface ShownScreen extends Omit<PlannedScreen, "kind"> {
  readonly kind: ScreenKind;
}

export async function generateMetadata({ params }: LocaleProps<"lesson">): Promise<Metadata> {
  const { locale, lesson } = await params;
  if (!isLocale(locale)) return {};
  const loaded = await getLesson(lesson, locale);
  if (!loaded?.ok) return {};
  const title = fill(lectureMessages[locale].pageTitle, { title: loaded.value.title });
  return { title, robots: { index: false } };
}

/** A lesson for a projector. Its components get no lesson id, so they neither load nor save progress. */
export default async function LecturePage({ params }: LocaleProps<"lesson">) {
  const locale = await pageLocale(params);
  const loaded = await getLesson((await params).lesson, locale);
  if (!loaded) notFound();
  if (!loaded.ok) {
    return (
      <Page>
        <ContentProblems locale={locale} issues={loaded.issues} fatal />
      </Page>
    );
  }

  const lesson = loaded.value;
  const words = lectureMessages[locale];
  const components = {
    ...(await textComponents({ text: lesson, locale })),
    ...lectureComponents(locale, lesson.original ?? locale),
  };
  const text = renderMdxSections(lesson, components).map(({ body }) => body);
  const optional = [{ id: undefined, depth: 2, title: words.optional }];
  const screens: ShownScreen[] = [
    ...openingOf(lesson, locale),
    ...planLecture(text, components).map((screen) =>
      screen.kind === "optional" ? { ...screen, path: optional } : screen,
    ),
  ];

  function renderBlocks(blocks: readonly ReactNode[]): ReactNode {
    const content = blocks.map((block, index) => <Fragment key={index}>{block}</Fragment>);
    // An island may need a context that the lesson's layout provides.
    const hasIsland = descendantsOf(blocks).some(({ type }) => type === components.Island);
    return hasIsland ? wrapInLayout(lesson, locale, content) : content;
  }

  const render = ({ kind, hasHeading, path, blocks }: ShownScreen, at: number) => (
    <Screen
      key={at}
      at={at}
      kind={kind}
      keepsState={descendantsOf(blocks).some(({ type }) => type === components.Exercise)}
      isZoomed={descendantsOf(blocks).some(
        ({ type }) => type === components.Island || type === "svg",
      )}
    >
      {hasHeading && path.length > 0 && <h2>{path.at(-1)?.title}</h2>}
      {renderBlocks(blocks)}
    </Screen>
  );
  const images = descendantsOf(text).filter(({ type }) => type === components.img);

  return (
    <>
      <TextStyles text={lesson} />
      <PrintedLesson>
        <article className={lessonStyles.text}>
          <h1 lang={langOf(lesson)}>{lesson.title}</h1>
          {lesson.summary && <p lang={langOf(lesson)}>{inlineMarkup(lesson.summary)}</p>}
          <MdxText text={lesson} locale={locale} />
        </article>
      </PrintedLesson>
      {/* Printing does not wait for an image that has not been loaded yet. */}
      <div hidden>{images.map((image, key) => cloneElement(image, { key, loading: "eager" }))}</div>
      <Lecture
        title={lesson.title}
        lessonUrl={siteUrl(`/${locale}/learn/${lesson.id}`)}
        labels={screens.map((screen) => labelOf(screen, lesson.title))}
        words={words}
      >
        <div className={classNames(prose.prose, "lecture-text")} lang={langOf(lesson)}>
          {screens.map((screen, at) => {
            const { terminal } = screen;
            if (!terminal) return render(screen, at);
            const all = screens.flatMap((other, index) =>
              other.terminal === terminal ? index : [],
            );
            if (at !== all[0]) return null;
            return (
              <TerminalScreens key={at} at={all}>
                {cloneElement(terminal, {}, ...all.map((index) => render(screens[index]!, index)))}
              </TerminalScreens>
            );
          })}
        </div>
      </Lecture>
    </>
  );
}

/** The title's screen, and one for the objectives if the lesson has any. */
function openingOf({ title, summary, objectives }: Lesson, locale: Locale): ShownScreen[] {
  const cover = (
    <>
      <h1>{title}</h1>
      {summary && <p className="lecture-summary">{inlineMarkup(summary)}</p>}
      <p className="lecture-keys">{lectureMessages[locale].keys}</p>
    </>
  );
  const first: ShownScreen = { path: [], hasHeading: true, kind: "title", blocks: [cover] };
  if (objectives.length === 0) return [first];
  const list = (
    <ul>
      {objectives.map((objective) => (
        <li key={objective}>{inlineMarkup(objective)}</li>
      ))}
    </ul>
  );
  const path = [{ id: undefined, depth: 2, title: messages[locale].lesson.objectives }];
  return [first, { path, hasHeading: true, kind: "text", blocks: [list] }];
}

function labelOf({ path, hasHeading, blocks }: ShownScreen, lessonTitle: string): ScreenLabel {
  const footnotes = descendantsOf(blocks).flatMap(({ props: { id } }) =>
    typeof id === "string" && /^fn(?:ref)?-/.test(id) ? id : [],
  );
  const titles = [lessonTitle, ...path.map(({ title }) => title)];
  return {
    ids: [...footnotes, ...path.flatMap(({ id }) => id ?? [])],
    section: titles.at(-1),
    parent: titles.at(-2),
    hasHeading,
  };
}
