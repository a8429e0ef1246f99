import { useCallback } from "react";
import { loadEachOnce } from "@/lib/browser/download";
import { siteUrl } from "@/lib/browser/site-url";
import type { Locale } from "@/lib/i18n/locales";
import {
  folderRecordPath,
  indexFileName,
  textLocation,
  type IndexFile,
} from "@/lib/search/index-file";
import { Searcher } from "@/lib/search/searcher";
import { spellingsFileName, type Spellings } from "@/lib/search/spellings";
import { useLoaded } from "@/lib/ui/loading/use-loaded";

async function fetchJson(path: string, cache: RequestCache = "default"): Promise<unknown> {
  const response = await fetch(siteUrl(path), { cache });
  if (!response.ok) throw new Error(`${path} returned status ${response.status}`);
  return response.json();
}

const fetchOnce = loadEachOnce(fetchJson) as <T>(path: string) => Promise<T>;
// A cached answer could name the index of an earlier export, which is gone.
const fetchFolder = loadEachOnce((path) => fetchJson(path, "no-cache") as Promise<string>);

interface SearchIndex {
  readonly folder: string;
  readonly searcher: Searcher;
}

/**
 * The index once it has loaded, and a function to try again if that failed.
 * @param knownFolder undefined in a static site
 */
export function useSearchIndex(
  locale: Locale,
  knownFolder: string | undefined,
): { index?: SearchIndex; retry?: () => void } {
  const { value, failure } = useLoaded(
    useCallback(async () => {
      const folder = knownFolder ?? (await fetchFolder(folderRecordPath(locale)));
      const [file, spellings] = await Promise.all([
        fetchOnce<IndexFile>(folder + indexFileName),
        fetchOnce<Spellings>(folder + spellingsFileName),
      ]);
      return { folder, searcher: new Searcher(file, spellings) };
    }, [locale, knownFolder]),
  );
  return { index: value, retry: failure?.retry };
}

/** The text of a search result. It stays empty if it cannot be loaded; the result works without it. */
export function usePlaceText(folder: string, place: number): string {
  const { file, position } = textLocation(place);
  const texts = useLoaded(useCallback(() => fetchOnce<string[]>(folder + file), [folder, file]));
  return texts.value?.[position] ?? "";
}
