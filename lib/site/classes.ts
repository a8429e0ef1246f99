import type { Viewer } from "@/lib/auth";
import type { Scope, ClassSite } from "@/lib/classes/model/access";
import { readRoster, readScores } from "@/lib/classes/spreadsheets/reader-process";
import { environment, secrets } from "@/lib/config";
import { processState } from "@/lib/config/process-state";
import { isHttps } from "@/lib/config/site-address";
import { courseLocale, getLanguages } from "@/lib/content/languages";
import { database } from "@/lib/db";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import { getCatalog } from "./catalog";
import { examContent } from "./exam-content";
import { loadSitePolicy } from "./reference-policy";
import { loadCodeMatcher } from "./references";
import { loadTestDigests } from "./test-digests";

/** The dependencies of lib/classes. */
export async function classSite(): Promise<ClassSite> {
  return {
    db: database(),
    gradeKey: secrets().grade,
    catalog: await getCatalog(),
    languages: await getLanguages(),
    ...(await loadSitePolicy()),
    examContent,
    readRoster,
    readScores,
    loadCodeMatcher,
    loadTestDigests,
    waitForQueuedReads: processState.waitForQueuedReads,
  };
}

export async function classScope(viewer: Viewer, classId: string): Promise<Scope> {
  return { ...(await classSite()), viewer, classId };
}

/** The site's public origin, for links that are used elsewhere. */
export function siteOrigin(headers: Headers): string {
  const configured = environment().NEXTAUTH_URL;
  const host = headers.get("x-forwarded-host") ?? headers.get("host");
  return new URL(configured ?? `${isHttps(headers, configured) ? "https" : "http"}://${host}`)
    .origin;
}

/** The language for a response: the URL's `locale` parameter, or else the viewer's own. */
export function askedLocale(
  request: Pick<Request, "headers" | "url">,
  viewer: Viewer,
): Promise<Locale> {
  const asked = new URL(request.url).searchParams.get("locale") ?? "";
  return courseLocale(isLocale(asked) ? asked : viewer.locale);
}

export function download(text: string, type: string, name: string): Response {
  const safeName = encodeURIComponent(name.replace(/[^\p{L}\p{N} ._-]/gu, "_"));
  return new Response(text, {
    headers: {
      "content-type": `${type}; charset=utf-8`,
      "content-disposition": `attachment; filename*=UTF-8''${safeName}`,
      "cache-control": "no-store",
    },
  });
}
