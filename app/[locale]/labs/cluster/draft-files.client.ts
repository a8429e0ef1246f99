/** Tells a student's own code in a draft from the starter. No test has to pass for a draft to be saved. */
import { changedFiles } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { loadDraft } from "./passing-files.client";
import { fetchEntries } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

/** Fetches the starter of a lab's editable files. */
export const fetchStarter = (urls: ClusterUrls, lab: string): Promise<SourceFiles> =>
  fetchEntries<string>(urls, `starters/${lab}.json`);

/** The files of the reader's draft that they have changed, finished or not. */
export async function loadChangedFiles(urls: ClusterUrls, lab: string): Promise<SourceFiles> {
  const draft = await loadDraft(lab);
  return draft ? changedFiles(await fetchStarter(urls, lab), draft) : {};
}
