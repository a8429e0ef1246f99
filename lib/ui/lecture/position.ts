import { createContext, useCallback, useEffect, useState } from "react";

export interface Position {
  /** The index of the screen. */
  readonly at: number;
  /** Whether the lecturer stepped back into the screen, which then starts at its end. */
  readonly isFromBehind: boolean;
}

/** It is undefined on the server, which does not know the URL's fragment. */
export const PositionContext = createContext<Position | undefined>(undefined);

/**
 * The current screen, whose number is the URL's fragment.
 * @param ids for each screen, the ids of its headings and footnotes, which also work as fragments
 */
export function usePosition(
  ids: readonly (readonly string[])[],
): [Position | undefined, (to: Position) => void] {
  const [position, setPosition] = useState<Position>();

  useEffect(() => {
    function follow(): void {
      const fragment = location.hash.slice(1);
      const linkedIndex = /^\d*$/.test(fragment)
        ? Math.max(0, Math.min(Number(fragment), ids.length) - 1)
        : ids.findIndex((screenIds) => screenIds.some((id) => encodeURI(id) === fragment));
      setPosition((current) =>
        current && (linkedIndex < 0 || linkedIndex === current.at) && current.at < ids.length
          ? current
          : { at: Math.max(0, linkedIndex), isFromBehind: false },
      );
    }
    follow();
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener("hashchange", follow, { signal });
    // A page that the browser has kept in memory would still show the revealed answers.
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload(), { signal });
    return () => listening.abort();
  }, [ids]);

  const go = useCallback((to: Position): void => {
    setPosition(to);
    try {
      history.pushState(null, "", `#${to.at + 1}`);
    } catch {
      // Safari refuses after many calls in a short time, as when a key is held down.
    }
  }, []);
  return [position, go];
}
