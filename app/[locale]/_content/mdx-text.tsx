import type { ReactNode } from "react";
import {
  getCourse,
  getGlossary,
  labIdsOf,
  readyLessons,
  renderMdx,
  renderMdxSections,
  type CompiledMdx,
  type MdxComponentMap,
  type MdxSection,
} from "@/lib/content";
import { kindSetupLink } from "@/lib/content/schema/built-in";
import { codeLanguages, isCodeLanguage } from "@/lib/content/schema/code";
import { courseVersion } from "@/lib/contract/kubernetes-version";
import { jsonIn, scriptIn } from "@/lib/contract/scene-script";
import type { TourRecord, TourScript } from "@/lib/contract/tour";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { mdxComponents } from "@/lib/ui/mdx/components";
import prose from "@/lib/ui/mdx/prose.module.css";
import { Scene } from "@/lib/ui/scene/scene";
import { Recorded } from "@/lib/ui/tour/record";
import { Tour } from "@/lib/ui/tour/tour";
import { TextCompare, TextExercise } from "../_exercise/text-exercise";
import { TextTryIt } from "../_try-it/try-it";
import { hasCluster } from "../labs/cluster/listing";
import { RememberedPrediction } from "./remembered-prediction.client";
import { TextFigure } from "./text-figure";
import { createIslandComponent, TextStyles, wrapInLayout } from "./text-islands";
import { langOf } from "./untranslated";

export interface MdxTextProps {
  readonly text: CompiledMdx;
  readonly locale: Locale;
  /** The lesson under which the text's predictions and exercises save the reader's work. */
  readonly lesson?: string;
  /** What stands below a heading. */
  readonly belowHeading?: (id: string) => ReactNode;
  /** Lays out the text's sections, for a page that shows only some of them at a time. */
  readonly arrange?: ((sections: readonly MdxSection[]) => ReactNode) | undefined;
}

/** A compiled text of the course, rendered on the server. For lessons, and for a lab's instructions and hints. */
export async function MdxText({ arrange, ...props }: MdxTextProps) {
  const { text } = props;
  const components = await textComponents(props);
  const content = arrange
    ? arrange(renderMdxSections(text, components))
    : renderMdx(text, components);
  return (
    <>
      <TextStyles text={text} />
      <div className={prose.prose} lang={langOf(text)}>
        {wrapInLayout(text, props.locale, content)}
      </div>
    </>
  );
}

/** The components with which a text is rendered. */
export async function textComponents({
  text,
  locale,
  lesson,
  belowHeading = () => null,
}: Omit<MdxTextProps, "arrange">): Promise<MdxComponentMap> {
  const words = messages[locale].lesson.mdx;
  const [glossary, course] = await Promise.all([getGlossary(locale), getCourse(locale)]);
  const ready = new Set(readyLessons(course).map(({ id }) => id));
  const labs = new Set([...labIdsOf(course), ...((await hasCluster(locale)) ? ["cluster"] : [])]);
  const terms = new Map(glossary.map((entry) => [entry.id, entry]));

  const href = (written: string) => {
    const [, kind, id = "", rest = ""] = /^(lesson|lab):([^#]*)(.*)$/.exec(written) ?? [];
    if (!kind) return written;
    // A link is plain text if its target is only planned, or was left out of the course.
    if (kind === "lesson") return ready.has(id) ? `/${locale}/learn/${id}${rest}` : null;
    return labs.has(id) ? `/${locale}/labs/${id}` : null;
  };

  const builtIn = mdxComponents({
    strings: {
      copy: words.copy,
      copied: words.copied,
      copyFailed: words.copyFailed,
      code: (title) => fill(words.code, { title }),
      tryOnKind: words.tryOnKind,
      realOutput: fill(words.realOutput, { version: courseVersion }),
      simulatedOutput: words.simulatedOutput,
      table: words.table,
      task: words.task,
      missingImage: words.missingImage,
      note: words.note,
      tip: words.tip,
      warning: words.warning,
      changed: (since) => fill(words.changed, { since }),
      later: fill(words.later, { version: courseVersion }),
      predict: words.predict,
      definitionOf: (term) => fill(words.definitionOf, { term }),
      diagram: words.diagram,
      diagramWithoutTitle: words.diagramWithoutTitle,
      diagramSource: words.diagramSource,
      enlarge: words.enlarge,
    },
    languageName: (language) => {
      if (language === "text") return words.plainText;
      return isCodeLanguage(language) ? codeLanguages[language] : language;
    },
    term: (id) => terms.get(id) ?? null,
    href,
    kindHref: href(kindSetupLink),
    figure: (name, caption, alternative) => (
      <TextFigure name={name} caption={caption} locale={locale}>
        {alternative}
      </TextFigure>
    ),
    scene: ({ name, caption, script, children }) => (
      <Scene
        name={name}
        caption={caption}
        script={scriptIn(script, text.original ?? locale)}
        strings={words.scene}
      >
        {children}
      </Scene>
    ),
    tour: ({ name, caption, script, children }) => (
      <Tour
        name={name}
        caption={caption}
        script={jsonIn(script, text.original ?? locale) as TourScript}
        strings={words.tour}
      >
        {children}
      </Tour>
    ),
    tourRecord: ({ record, shows, children }) => (
      <Recorded
        shows={shows}
        record={jsonIn(record, text.original ?? locale) as TourRecord}
        strings={words.tour}
      >
        {children}
      </Recorded>
    ),
    cluster: (mission, inside) => (
      <TextTryIt id={mission} locale={locale}>
        {inside}
      </TextTryIt>
    ),
    prediction: (view) => <RememberedPrediction {...view} lesson={lesson} />,
    exercise: (view) => <TextExercise view={view} lesson={lesson} locale={locale} />,
    compare: (blocks) => <TextCompare blocks={blocks} locale={locale} />,
    belowHeading,
  });
  return { ...builtIn, Island: createIslandComponent(text, locale) };
}
