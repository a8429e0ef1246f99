import { studentPackageName } from "@/lib/config/student-package";
import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";

export interface ProjectUrls {
  /** The labs' folders, with the starter. */
  readonly folders: string;
  /** The package with the students' commands. */
  readonly commands: string;
}

async function fetchOk(url: string): Promise<Response> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} responded with status ${response.status}.`);
  return response;
}

/** Returns a zip file in which `npm install` and `npm test` work. @param own the student's files, by lab */
export async function zipProject(
  urls: ProjectUrls,
  own: Readonly<Record<string, SourceFiles>>,
  locale: Locale,
): Promise<Blob> {
  const [{ strToU8, zipSync }, { writeProject }, folders, commands] = await Promise.all([
    import("fflate"),
    import("@/lib/student-folder/project"),
    fetchOk(urls.folders).then((response) => response.json() as Promise<typeof own>),
    fetchOk(urls.commands).then((response) => response.arrayBuffer()),
  ]);
  const texts = Object.entries(writeProject(folders, own, locale));
  const archive = zipSync({
    ...Object.fromEntries(texts.map(([path, text]) => [path, strToU8(text)])),
    // The package is compressed already.
    [studentPackageName]: [new Uint8Array(commands), { level: 0 }],
  });
  return new Blob([new Uint8Array(archive)], { type: "application/zip" });
}
