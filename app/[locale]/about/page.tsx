import { readFileSync } from "node:fs";
import path from "node:path";
import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import { projectRoot } from "@/lib/config/root";
import { courseHas, getCourse, getLesson, readyLessons, type Course } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as staticSite from "@/lib/i18n/messages/static-site";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import styles from "./about.module.css";

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].about.title,
}));

export default async function AboutPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const text = messages[locale].about;
  const course = await getCourse(locale);
  const { name, home } = course;
  const { here: aboutThisSite, labs } = isStaticSite() ? staticSite[locale] : text;
  const licence = readFileSync(
    path.join(/* turbopackIgnore: true */ projectRoot(), "LICENSE"),
    "utf8",
  );
  const authors = await creditedAuthors(course, locale);

  return (
    <Page narrow>
      <h1>{text.title}</h1>
      {name && home && <p>{home.lead}</p>}
      <p>{name ? fill(text.builtWith, { name }) : text.what}</p>
      {authors.length > 0 && (
        <p>{fill(text.articles, { authors: new Intl.ListFormat(locale).format(authors) })}</p>
      )}
      <p>{aboutThisSite}</p>
      {courseHas(course).labs && <p>{labs}</p>}
      <p>{text.trademark}</p>
      <h2>{text.licence}</h2>
      <div lang="en" className={styles.licence}>
        {licence
          .trim()
          .split(/\n\n+/)
          .map((paragraph) => (
            <p key={paragraph}>{paragraph}</p>
          ))}
      </div>
      <p className={styles.parts}>
        {text.parts} <a href={siteUrl("/THIRD-PARTY-LICENSES.txt")}>{text.otherLicenses}</a>
      </p>
    </Page>
  );
}

/** The authors of the articles that the course's lessons are based on. */
async function creditedAuthors(course: Course, locale: Locale): Promise<string[]> {
  const lessons = await Promise.all(readyLessons(course).map(({ id }) => getLesson(id, locale)));
  const sources = lessons.flatMap((lesson) => (lesson?.ok ? lesson.value.sources : []));

  return [...new Set(sources.flatMap(({ author }) => author ?? []))].sort();
}
