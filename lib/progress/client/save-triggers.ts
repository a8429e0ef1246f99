/** The timers and page events that decide when work is saved. */
import { registerSaver, type Saver } from "@/lib/browser/savers";

/** The ms from an edit until it is stored and until it is sent, and between failed requests. */
export const saveDelays = { store: 250, send: 1_500, retry: 5_000 };

/**
 * A timer that calls `ring`. `postpone(ms)` debounces it: each call restarts the wait, but the
 * timer fires at most `3 * ms` after the first one.
 */
export function timer(ring: () => void) {
  let running: ReturnType<typeof setTimeout> | undefined;
  let firstPostponedAt: number | undefined;
  const stop = () => {
    clearTimeout(running);
    running = firstPostponedAt = undefined;
  };
  const start = (ms: number) => {
    clearTimeout(running);
    running = setTimeout(() => {
      stop();
      ring();
    }, ms);
  };
  return {
    stop,
    start,
    startOnce: (ms: number) => {
      if (running === undefined) start(ms);
    },
    postpone(ms: number) {
      const now = Date.now();
      firstPostponedAt ??= now;
      start(Math.max(0, Math.min(ms, firstPostponedAt + 3 * ms - now)));
    },
  };
}

interface PageHooks extends Saver {
  /** The page may be gone in a moment. */
  leave(): void;
  /** The page is shown or online again. */
  comeBack(): void;
  /** Is called at regular intervals. */
  check?(isHidden: boolean): void;
}

/** The account's draft can change at any time, and only a request tells. */
const checkEveryMs = 5_000;

interface HookedPage {
  /** Starts the interval before the next check again. */
  postponeCheck(): void;
  unhook(): void;
}

/** Connects the hooks to the page's events, until `unhook` is called. */
export function hookPage({ leave, comeBack, check, ...saver }: PageHooks): HookedPage {
  if (typeof window === "undefined") return { postponeCheck() {}, unhook() {} };
  const stopped = new AbortController();
  const { signal } = stopped;
  const isHidden = (): boolean => document.visibilityState === "hidden";
  const checks = timer(() => {
    checks.start(checkEveryMs);
    check?.(isHidden());
  });
  if (check) checks.start(checkEveryMs);
  window.addEventListener("pagehide", leave, { signal });
  window.addEventListener("online", comeBack, { signal });
  const unregister = registerSaver(saver);
  document.addEventListener("visibilitychange", () => (isHidden() ? leave : comeBack)(), {
    signal,
  });
  return {
    postponeCheck: () => void (signal.aborted || checks.start(checkEveryMs)),
    unhook() {
      stopped.abort();
      unregister();
      checks.stop();
    },
  };
}
