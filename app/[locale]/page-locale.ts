import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { isLocale, type Locale } from "@/lib/i18n/locales";

/** `Name` lists the route's other parameters. */
export interface LocaleProps<Name extends string = never> {
  readonly params: Promise<Record<"locale" | Name, string>>;
}

/** Returns the page's language. An unknown language is a 404. */
export async function pageLocale(params: LocaleProps["params"]): Promise<Locale> {
  const { locale } = await params;
  if (!isLocale(locale)) notFound();
  return locale;
}

/** Makes the `generateMetadata` of a page whose metadata depends only on the language. */
export function localizedMetadata(describe: (locale: Locale) => Metadata | Promise<Metadata>) {
  return async ({ params }: LocaleProps): Promise<Metadata> => {
    const { locale } = await params;
    return isLocale(locale) ? describe(locale) : {};
  };
}
