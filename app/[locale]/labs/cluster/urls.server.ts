import { linkedLessons } from "@/cluster/ui/parts";
import { siteUrl } from "@/lib/browser/site-url";
import { studentPackageName } from "@/lib/config/student-package";
import { getCourse, lessonsById } from "@/lib/content";
import {
  clusterAssetsUrl,
  readSandboxIndex,
  sandboxUrls,
} from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import type { ClusterUrls } from "./services.client";

export async function clusterUrls(locale: Locale): Promise<ClusterUrls> {
  const [sandbox, assets] = await Promise.all([readSandboxIndex(), clusterAssetsUrl()]);
  // The cluster's pages link to the students' commands only in the browser, too late for an export.
  siteUrl(`/${studentPackageName}`);
  const linked = lessonsById(await getCourse(locale), linkedLessons());
  const lessons = Object.fromEntries(linked.map(({ id, title }) => [id, title]));
  return { ...sandboxUrls(sandbox), assets, lessons };
}
