import { getCourse, lessonsById } from "@/lib/content";
import { primerLesson } from "@/lib/contract/language-hint";
import type { Locale } from "@/lib/i18n/locales";

/** The page of the TypeScript primer. Undefined if this course does not have that lesson. */
export async function primerPage(locale: Locale): Promise<string | undefined> {
  const [lesson] = lessonsById(await getCourse(locale), [primerLesson]);
  return lesson && `/${locale}/learn/${lesson.id}`;
}
