import { useEffect, useEffectEvent, useRef } from "react";
import { firstChapter } from "@/cluster/finale/outline";

interface Options {
  /** Whether the first chapter has run, so that others can open. */
  readonly isReady: boolean;
  /** It is called once with the URL's hash, which may name no chapter. */
  readonly resume: (id: string) => void;
}

/** Keeps the open chapter in the URL's hash, so that a reload returns to it on a new cluster. */
export function useChapterInUrl(chapter: string, { isReady, resume }: Options): void {
  const hasResumed = useRef(false);
  const resumeFromUrl = useEffectEvent(() => resume(location.hash.slice(1)));
  useEffect(() => {
    if (!isReady) return;
    if (!hasResumed.current) resumeFromUrl();
    hasResumed.current = true;
    const hash = chapter === firstChapter ? "" : `#${chapter}`;
    history.replaceState(history.state, "", location.pathname + location.search + hash);
  }, [chapter, isReady]);
}
