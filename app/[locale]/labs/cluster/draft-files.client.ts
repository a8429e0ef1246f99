/** Tells a student's own code in a draft from the starter. No test has to pass for a draft to be saved. */
import type { SourceFiles } from "@/lib/contract/report";
import { findStub, sameCode, stubsOf, type StagedLab } from "@/lib/contract/stage-code";
import { loadDraft } from "./passing-files.client";
import { fetchEntries } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

/** Fetches the starter of a lab's editable files. */
export const fetchStarter = (urls: ClusterUrls, lab: string): Promise<SourceFiles> =>
  fetchEntries<string>(urls, `starters/${lab}.json`);

/** The editable files whose code differs from the starter's. */
function changedFiles(starter: SourceFiles, draft: SourceFiles): SourceFiles {
  const changed = Object.entries(draft).filter(
    ([path, text]) => path in starter && !sameCode(text, starter[path]),
  );
  return Object.fromEntries(changed);
}

/** The paths of the files that differ from the starter and have none of its stubs left. */
export function listWritten(lab: StagedLab, draft: SourceFiles): string[] {
  const withStubs = stubsOf(lab).flatMap((stub) => (findStub(stub, draft) ? stub.file : []));
  return Object.keys(changedFiles(lab.starter, draft)).filter((path) => !withStubs.includes(path));
}

/** The files of the reader's draft that they have changed, finished or not. */
export async function loadChangedFiles(urls: ClusterUrls, lab: string): Promise<SourceFiles> {
  const draft = await loadDraft(lab);
  return draft ? changedFiles(await fetchStarter(urls, lab), draft) : {};
}
