/** A browser restores only a scroll offset, which is wrong if the page comes back with its folds closed. */
import { readOriginalText } from "./translated-text";

export type NavigationKind = "link" | "history" | "reload";

interface Place {
  /** The names of the open folds. */
  readonly open: readonly string[];
  /** The heading or fold that is nearest to the window's top, and its distance from there. */
  readonly landmark?: { readonly id: string; readonly top: number } | undefined;
}

const saveDelayMs = 150;
/** Stored answers and figures arrive after the page, and change its height for about this long. */
const settleMs = 2000;

/** The page's folds, each named by its title and its number among those with that title. */
function foldsByName(): Map<string, HTMLDetailsElement> {
  const folds = new Map<string, HTMLDetailsElement>();
  // Opening a prediction would skip it, and opening a tour's fault would inject it.
  for (const fold of document.querySelectorAll<HTMLDetailsElement>(
    "main details:not([data-prediction] > *, [data-break])",
  )) {
    const title = readOriginalText(fold.firstElementChild ?? fold);
    let number = 0;
    while (folds.has(`${number} ${title}`)) number++;
    folds.set(`${number} ${title}`, fold);
  }
  return folds;
}

function currentPlace(): Place {
  const [landmark] = [...document.querySelectorAll("article :is(h2, h3, [data-fold])[id]")]
    .filter((element) => !element.closest("details:not([open])"))
    .map((element) => ({ id: element.id, top: element.getBoundingClientRect().top }))
    .sort((a, b) => Math.abs(a.top) - Math.abs(b.top));
  const open = [...foldsByName()].flatMap(([name, fold]) => (fold.open ? [name] : []));
  return { open, landmark: scrollY > 0 ? landmark : undefined };
}

function restore({ open, landmark }: Place, arrival: NavigationKind, signal: AbortSignal): void {
  const closed = [...foldsByName()].filter(
    // A reload resets a page's controls, so only a text's folds outlast it.
    ([name, fold]) =>
      open.includes(name) && !fold.open && (arrival === "history" || fold.closest("article")),
  );
  for (const [, fold] of closed) fold.open = true;
  if (!landmark || (arrival === "reload" && closed.length === 0)) return;

  // An observer also reports the size that the page has when it starts.
  const sizes = new ResizeObserver(() => {
    const top = document.getElementById(landmark.id)?.getBoundingClientRect().top;
    if (top !== undefined) scrollBy({ top: top - landmark.top, behavior: "instant" });
  });
  sizes.observe(document.body);
  const stop = () => sizes.disconnect();
  setTimeout(stop, settleMs);
  signal.addEventListener("abort", stop);
  for (const type of ["wheel", "pointerdown", "keydown"])
    addEventListener(type, stop, { passive: true, signal });
}

/** Notes the scroll position and the open folds. The result restores them. */
export function markPlace(): () => void {
  const place = currentPlace();
  const top = scrollY;
  return () => {
    restore(place, "history", AbortSignal.timeout(settleMs));
    scrollTo({ top, behavior: "instant" });
  };
}

/** Restores this page's place unless a link led here, and records it until the result is called. */
export function keepPlace(arrival: NavigationKind): () => void {
  const path = location.pathname;
  const key = `reconcile-place:${path}`;
  const listening = new AbortController();
  const { signal } = listening;
  try {
    const stored = sessionStorage.getItem(key);
    if (arrival === "link") sessionStorage.removeItem(key);
    else if (stored) restore(JSON.parse(stored) as Place, arrival, signal);
  } catch {
    // Without storage, the browser's own offset is all there is.
  }

  function save(): void {
    // After Back, the URL changes before the page does.
    if (signal.aborted || location.pathname !== path) return;
    try {
      sessionStorage.setItem(key, JSON.stringify(currentPlace()));
    } catch {
      // The storage is full or blocked.
    }
  }
  let timer: ReturnType<typeof setTimeout> | undefined;
  function saveSoon(): void {
    clearTimeout(timer);
    timer = setTimeout(save, saveDelayMs);
  }
  addEventListener("scroll", saveSoon, { passive: true, signal });
  for (const type of ["toggle", "click", "pagehide"])
    addEventListener(type, save, { capture: true, signal });
  return () => listening.abort();
}
