/** Separate from index.ts, so that the proxy can import it without the content store. */
import { processState } from "@/lib/config/process-state";
import { readText } from "@/lib/files";
import { localeAmong, locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { preferredLocale } from "@/lib/i18n/routing";
import { diskFiles } from "./files/files";
import { projectPath, projectRoot } from "./files/root";
import { builtFile } from "./files/built-files";

let built: Languages | undefined;

/** The course's languages. One build of the site serves any course, so they are read at run time. */
export async function getLanguages(): Promise<Languages> {
  if (processState.preview) return processState.preview.languages();
  if (process.env.NODE_ENV !== "production")
    return (await import("./course/languages")).readLanguages(diskFiles(projectRoot()));
  built ??= JSON.parse(readText(projectPath(builtFile.languages)) ?? "null") ?? undefined;
  return built ?? locales;
}

/** `wanted` if the course has that language, or else the course's first. */
export async function courseLocale(wanted: string | null | undefined): Promise<Locale> {
  return localeAmong(await getLanguages(), wanted);
}

/** The browser's preferred language if the course has it, or else the course's first. */
export async function browserLocale({ headers }: Pick<Request, "headers">): Promise<Locale> {
  return preferredLocale(await getLanguages(), headers);
}
