"use client";

import { fromRoot, isStaticSite, siteUrl } from "@/lib/browser/site-url";
import { languageTag, type Languages } from "@/lib/i18n/locales";
import { usePagePath } from "@/lib/ui/shell/use-page-path";

/**
 * The canonical URL, language alternates and preview image of every page. React moves them into the
 * head. This is a client component because a layout does not know the page's path.
 * @param root the site's public URL with a trailing slash; without it, the URLs are relative
 * @param preview the URL path of the image
 * @param hasMissionPreviews whether each mission's page has an image of its own. Those images
 *   have no font for Chinese
 */
export function PageLinks({
  preview,
  hasMissionPreviews,
  root,
  languages,
}: {
  preview: string | undefined;
  hasMissionPreviews: boolean;
  root: string | undefined;
  languages: Languages;
}) {
  const path = usePagePath();
  const url = (to: string) =>
    root ? root + (isStaticSite() ? fromRoot(to) : to.slice(1)) : siteUrl(to);
  // An export draws these images only if it knows its URL, without which no other site could load them.
  const hasOwnImage =
    hasMissionPreviews && /^\/[^/]+\/missions\/[^/]+$/.test(path) && (!!root || !isStaticSite());
  const image = hasOwnImage ? `${path}/preview.png` : preview;
  // This call makes the exporter include the file.
  if (hasOwnImage) siteUrl(image!);
  return (
    <>
      <link rel="canonical" href={url(path)} />
      {languages.length > 1 &&
        languages.map((locale) => (
          <link
            key={locale}
            rel="alternate"
            hrefLang={languageTag[locale]}
            href={url(path.replace(/^\/[^/]*/, `/${locale}`))}
          />
        ))}
      <meta property="og:url" content={url(path)} />
      {image && <meta property="og:image" content={url(image)} />}
    </>
  );
}
