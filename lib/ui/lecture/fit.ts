/** Scales a screen to the window. Our components are sized in rem, so the root's font size scales them. */
import { picturesIn, slack } from "./steps";

export type ScreenKind = "title" | "text" | "exhibit" | "figure" | "optional";

/** The root's font size in a window of 1280×720. What is too tall at the smallest size is scrolled. */
const sizes: Readonly<Record<ScreenKind, readonly [largest: number, smallest: number]>> = {
  title: [28, 22],
  text: [28, 22],
  exhibit: [28, 22],
  figure: [32, 19],
  optional: [24, 24],
};
/** A clicker cannot scroll sideways, so a wide formula or table may become this small. */
const smallestForWidth = 12;

function isTooWide(elements: Iterable<Element>): boolean {
  return [...elements].some(
    (element) =>
      element.scrollWidth > element.clientWidth + slack &&
      /auto|scroll/.test(getComputedStyle(element).overflowX),
  );
}

/**
 * An author's component may mix pixels and rem, and only zooming keeps their proportions. So the
 * root gets its usual font size back, and the screen is zoomed by as much as that would have grown.
 */
function zoomInsteadOfScaling(): void {
  const root = document.documentElement;
  const readFontSize = () => parseFloat(getComputedStyle(root).fontSize);
  root.style.removeProperty("font-size");
  const scaled = readFontSize();
  root.style.setProperty("font-size", "100%");
  root.style.setProperty("--lecture-zoom", `${scaled / readFontSize()}`);
}

/** Keeps the screen fitted until the result is called. */
export function keepFitted(screen: HTMLElement, kind: ScreenKind): () => void {
  const { style } = document.documentElement;
  const [largest, smallest] = sizes[kind];
  let size = largest;
  const isTooLarge = () =>
    [screen, ...picturesIn(screen)].some((part) => part.scrollHeight > part.clientHeight + slack) ||
    isTooWide(screen.querySelectorAll("[data-figure] :not(svg *)"));
  const isCutOff = () =>
    isTooWide([
      screen,
      ...screen.querySelectorAll(":not([data-figure] *, pre *, svg *, dialog *)"),
    ]);
  const markMore = () =>
    screen.toggleAttribute(
      "data-has-more",
      screen.scrollTop + screen.clientHeight + slack < screen.scrollHeight,
    );

  function applySize(): void {
    style.setProperty("--lecture-size", `${size}`);
    if (screen.hasAttribute("data-is-zoomed")) zoomInsteadOfScaling();
  }

  // A figure whose height changes from step to step only shrinks, so that it does not pulse.
  function shrink(): void {
    applySize();
    while ((size > smallest && isTooLarge()) || (size > smallestForWidth && isCutOff())) {
      size--;
      applySize();
    }
    markMore();
  }

  function refit(): void {
    size = largest;
    shrink();
  }

  // Resizing the content inside an observer's callback would be reported as an error.
  let frame = 0;
  const content = new ResizeObserver(() => (frame = requestAnimationFrame(shrink)));
  content.observe(screen.firstElementChild!);
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener("resize", refit, { signal });
  screen.addEventListener("toggle", refit, { signal, capture: true });
  screen.addEventListener("scroll", markMore, { signal });
  refit();

  return () => {
    listening.abort();
    content.disconnect();
    cancelAnimationFrame(frame);
    for (const name of ["--lecture-size", "--lecture-zoom", "font-size"])
      style.removeProperty(name);
  };
}
