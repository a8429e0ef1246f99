import { useCallback } from "react";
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

const fetched = new Map<string, Promise<unknown>>();

function fetchOnce<T>(path: string, cache: RequestCache = "default"): Promise<T> {
  const file =
    fetched.get(path) ??
    fetch(siteUrl(path), { cache }).then((response) => {
      if (!response.ok) throw new Error(`${path} returned status ${response.status}`);
      return response.json();
    });
  fetched.set(path, file);
  file.catch(() => fetched.delete(path));
  return file as Promise<T>;
}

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
      // A cached answer could name the index of an earlier export, which is gone.
      const folder = knownFolder ?? (await fetchOnce<string>(folderRecordPath(locale), "no-cache"));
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
