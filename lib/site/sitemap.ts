import { courseHas, getCourse, getLanguages, missionsOf, readyLessons } from "@/lib/content";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import { absoluteUrl } from "./public-url";

/** The course's public pages in each of its languages, in the format of sitemaps.org. */
export async function sitemap(request: Request, hasCluster: boolean): Promise<string> {
  const languages = await getLanguages();
  const course = await getCourse(languages[0]);
  const has = courseHas(course);
  const paths = [
    ...["", "/course", "/glossary", "/about"],
    ...(has.labs ? ["/labs"] : []),
    ...(has.labs && hasCluster ? ["/labs/cluster"] : []),
    ...(has.missions ? ["/missions"] : []),
    ...missionsOf(course).map(({ id }) => `/missions/${id}`),
    ...course.tracks.map(({ id }) => `/tracks/${id}`),
    ...readyLessons(course).flatMap(({ id, labs }) => [
      `/learn/${id}`,
      ...labs.map((lab) => `/labs/${lab.id}`),
    ]),
  ];
  const url = (locale: Locale, path: string) =>
    absoluteUrl(`/${locale}${path}`, request).replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  const entries = [...new Set(paths)].flatMap((path) => {
    const alternates = (languages.length > 1 ? languages : []).map(
      (locale) =>
        `<xhtml:link rel="alternate" hreflang="${languageTag[locale]}" href="${url(locale, path)}"/>`,
    );
    return languages.map(
      (locale) => `<url><loc>${url(locale, path)}</loc>${alternates.join("")}</url>`,
    );
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml">
${entries.join("\n")}
</urlset>
`;
}
