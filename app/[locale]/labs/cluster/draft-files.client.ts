import type { SourceFiles } from "@/lib/contract/report";
import { fetchEntries } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

/** Fetches the starter of a lab's editable files. */
export const fetchStarter = (urls: ClusterUrls, lab: string): Promise<SourceFiles> =>
  fetchEntries<string>(urls, `starters/${lab}.json`);
