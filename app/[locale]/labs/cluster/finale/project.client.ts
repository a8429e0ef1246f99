import { linkedLabs } from "@/cluster/ui/parts";
import { siteUrl } from "@/lib/browser/site-url";
import { studentPackageName } from "@/lib/config/student-package";
import type { KitLab } from "@/lib/content/read/lab-kit";
import type { SourceFiles } from "@/lib/contract/report";
import { computeLabStatus } from "@/lib/contract/stage-status";
import type { Locale } from "@/lib/i18n/locales";
import { currentReader, readerProgress } from "@/lib/progress/client/reader";
import { testsFolder } from "@/lib/student-folder/lab-files";
import { chooseOwnCode } from "@/lib/student-folder/own-code";
import { writeProject } from "@/lib/student-folder/project";
import type { RepositoryLab } from "@/lib/student-folder/readme";
import { loadVersions } from "./code-versions.client";

export interface ProjectUrls {
  /** The labs' folders, with the starter. */
  readonly folders: string;
  /** The package with the students' commands. */
  readonly commands: string;
}

type Folders = Readonly<Record<string, SourceFiles>>;

async function fetchOk(url: string): Promise<Response> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} responded with status ${response.status}.`);
  return response;
}

/** Returns a zip file with the reader's code, in which `npm install` and the commands work. */
export async function zipProject(urls: ProjectUrls, locale: Locale): Promise<Blob> {
  const [{ strToU8, zipSync }, folders, commands] = await Promise.all([
    import("fflate"),
    fetchOk(urls.folders).then((response) => response.json() as Promise<Folders>),
    fetchOk(urls.commands).then((response) => response.arrayBuffer()),
  ]);

  const site = new URL(siteUrl("/"), location.href).href.replace(/\/$/, "");
  const repository = { labs: await findOwnLabs(folders), locale, site };
  const texts = Object.entries(writeProject(repository, folders));
  const archive = zipSync({
    ...Object.fromEntries(texts.map(([path, text]) => [path, strToU8(text)])),
    // The package is compressed already.
    [studentPackageName]: [new Uint8Array(commands), { level: 0 }],
  });
  return new Blob([new Uint8Array(archive)], { type: "application/zip" });
}

async function findOwnLabs(folders: Folders): Promise<RepositoryLab[]> {
  const progress = await readerProgress();
  const { evidence } = currentReader();

  const found = Object.entries(folders).map(async ([id, files]) => {
    const lab = JSON.parse(files[`${testsFolder}/${id}/manifest.json`]!) as KitLab;
    const chosen = chooseOwnCode(await loadVersions(progress, id), lab);
    if (!chosen) return [];

    // The README offers `get` for the other versions, which works only with an account.
    const code = progress.owner === null ? { ...chosen, others: [] } : chosen;
    const status = computeLabStatus({ id, stages: lab.groups }, evidence);
    return [{ lab, status, code, isPart: linkedLabs.includes(id) }];
  });
  return (await Promise.all(found)).flat();
}
