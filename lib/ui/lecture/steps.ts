/**
 * Handles the Next and Back keys within one screen (slide) of a lecture. A key press takes one step:
 * it advances a figure, or opens or closes a `<details>`. If that step is out of view, it scrolls.
 */

export type Direction = "next" | "back";

interface Step {
  /** The part of the screen that the step changes. */
  readonly element: Element;
  readonly take: () => void;
}

/** A full scroll leaves this share of the old view visible, so that no line is lost at the edge. */
const overlap = 0.2;
/** This share of the screen's height fades out at the bottom. */
const fadedShare = 0.08;
/** A target that is nearer than this share of the screen's height is reached in one scroll. */
const nearShare = 0.9;
/** An overflow of this many pixels is only a margin or a rounding error. */
export const slack = 6;
/** A figure may be cut off by this many pixels before it is scrolled. */
const figureSlack = 4 * slack;

/** The keys skip a `<details>` that is optional, or inside a figure or a prediction's question. */
const skipped =
  "[data-kind='optional'] *, :is([data-figure], [data-scene], [data-mermaid], [data-part='question']) details";

function findStep(element: HTMLElement, direction: Direction): Step | undefined {
  if (element.matches(skipped) || element.parentElement?.closest("details:not([open])")) return;
  if (!(element instanceof HTMLDetailsElement)) {
    if (element.ariaDisabled === "true") return;
    return { element: element.closest("figure") ?? element, take: () => element.click() };
  }
  if (element.open === (direction === "next")) return;
  // A prediction keeps its own state, which its last button resets.
  const isPrediction = element.parentElement?.hasAttribute("data-prediction");
  const resetButton = isPrediction && element.open && element.querySelector(":scope > button");
  return {
    element: isPrediction ? element.parentElement! : element,
    take: () =>
      resetButton ? (resetButton as HTMLElement).click() : (element.open = !element.open),
  };
}

/** The pictures of lab figures that have a fixed height, and scroll by themselves. */
export function picturesIn(screen: HTMLElement): Element[] {
  return [...screen.querySelectorAll("[data-picture] > * > [role=group][tabindex]")];
}

function measureDistanceToEnd(part: Element, direction: Direction): number {
  const { scrollTop, scrollHeight, clientHeight } = part;
  return direction === "next" ? scrollHeight - clientHeight - scrollTop : scrollTop;
}

/** Returns how many pixels the screen must scroll before the step is in view. */
function measureDistanceToStep(screen: HTMLElement, step: Step, direction: Direction): number {
  const view = screen.getBoundingClientRect();
  const box = step.element.getBoundingClientRect();
  if (direction === "back") return view.top - box.top;
  // The last line must get past the screen's faded edge.
  const readableBottom = view.bottom - view.height * fadedShare;
  const toBottom = box.bottom - readableBottom;
  // A figure that is taller than the screen plays from its top in both directions.
  return isFigure(step) ? Math.min(toBottom, box.top - view.top) : toBottom;
}

function isFigure(step: Step | undefined): boolean {
  return step?.element.tagName === "FIGURE";
}

function scroll(part: Element, pixels: number, direction: Direction): void {
  part.scrollBy({ top: direction === "next" ? pixels : -pixels });
}

function measureFullScroll(part: Element): number {
  return part.clientHeight * (1 - overlap);
}

/** Scrolls toward the step, or toward the screen's end if there is none. Returns false if it is there already. */
function scrollScreen(screen: HTMLElement, step: Step | undefined, direction: Direction): boolean {
  const toStep = step ? measureDistanceToStep(screen, step, direction) : Infinity;
  const distance = Math.min(measureDistanceToEnd(screen, direction), toStep);
  if (distance <= (isFigure(step) ? figureSlack : slack)) return false;
  const isNear = distance < screen.clientHeight * nearShare;
  scroll(screen, isNear ? distance : measureFullScroll(screen), direction);
  return true;
}

/** Scrolls the first picture that has more to show. Returns false if there is none. */
function scrollPicture(screen: HTMLElement, direction: Direction): boolean {
  const picture = picturesIn(screen).find(
    (each) => measureDistanceToEnd(each, direction) > figureSlack,
  );
  if (!picture) return false;
  scroll(picture, measureFullScroll(picture), direction);
  return true;
}

/** Takes the screen's next or previous step, after scrolling to it. Returns false if there is none. */
export function stepWithin(screen: HTMLElement, direction: Direction): boolean {
  const controls = screen.querySelectorAll<HTMLElement>(`details, [data-go="${direction}"]`);
  const steps = [...controls].flatMap((control) => findStep(control, direction) ?? []);
  const step = direction === "next" ? steps[0] : steps.at(-1);
  if (scrollScreen(screen, step, direction)) return true;
  if (!step) return scrollPicture(screen, direction);
  step.take();
  return true;
}
