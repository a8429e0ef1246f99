import type { MailCourse } from "@/lib/auth/password-reset";
import { getCourse, type Course } from "@/lib/content";
import { getLanguages } from "@/lib/content/languages";
import type { Locale } from "@/lib/i18n/locales";
import * as site from "@/lib/i18n/messages/site";

/** How the site presents itself: as Reconcile, or as a course of one's own. */
export interface Identity {
  readonly name: string;
  readonly tagline: string;
  readonly description: string;
  /** The accessible name of the link to the home page. */
  readonly home: string;
  /** The image of link previews. A course with its own name never shows Reconcile's. */
  readonly preview?: { readonly address: string; readonly isWide: boolean };
}

export function identityOf(course: Course, locale: Locale): Identity {
  const text = site[locale];
  const name = course.name ?? text.name;
  const preview = previewOf(course);
  return {
    name,
    tagline: course.home?.title ?? text.tagline,
    description: course.home?.lead ?? text.description,
    home: text.home.replace(text.name, () => name),
    ...(preview && { preview }),
  };
}

function previewOf({ name, logo, preview }: Course): Identity["preview"] {
  if (preview) return { address: preview.address, isWide: true };
  // Link previews do not show SVG.
  if (logo && !logo.address.endsWith(".svg")) return { address: logo.address, isWide: false };
  return name ? undefined : { address: "/preview.png", isWide: true };
}

export async function mailCourse(): Promise<MailCourse> {
  const languages = await getLanguages();
  const names = languages.map(async (locale) => [locale, (await getCourse(locale)).name] as const);
  return { languages, names: Object.fromEntries(await Promise.all(names)) };
}
