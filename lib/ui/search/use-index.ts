import { useCallback } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import { indexFileName, textLocation, type IndexFile } from "@/lib/search/index-file";
import { Searcher } from "@/lib/search/searcher";
import { spellingsFileName, type Spellings } from "@/lib/search/spellings";
import { useLoaded } from "@/lib/ui/loading/use-loaded";

const fetched = new Map<string, Promise<unknown>>();

function fetchOnce<T>(path: string): Promise<T> {
  const file =
    fetched.get(path) ??
    fetch(siteUrl(path)).then((response) => {
      if (!response.ok) throw new Error(`${path} returned status ${response.status}`);
      return response.json();
    });
  fetched.set(path, file);
  file.catch(() => fetched.delete(path));
  return file as Promise<T>;
}

/** The searcher once the index has loaded, and a function to try again if that failed. */
export function useSearcher(folder: string): { searcher?: Searcher; retry?: () => void } {
  const { value, failure } = useLoaded(
    useCallback(async () => {
      const [file, spellings] = await Promise.all([
        fetchOnce<IndexFile>(folder + indexFileName),
        fetchOnce<Spellings>(folder + spellingsFileName),
      ]);
      return new Searcher(file, spellings);
    }, [folder]),
  );
  return { searcher: value, retry: failure?.retry };
}

/** The text of a search result. It stays empty if it cannot be loaded; the result works without it. */
export function usePlaceText(folder: string, place: number): string {
  const { file, position } = textLocation(place);
  const texts = useLoaded(useCallback(() => fetchOnce<string[]>(folder + file), [folder, file]));
  return texts.value?.[position] ?? "";
}
