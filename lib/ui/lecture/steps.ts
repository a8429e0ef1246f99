/** Moves within one screen: through figures, predictions and folds, and down what is too tall. */

export type Direction = "next" | "back";

interface Step {
  /** The part of the screen that the step changes. */
  readonly element: Element;
  readonly take: () => void;
}

/** The next page repeats this share of the last one, so that no line is lost at the edge. */
const overlap = 0.2;
const fadedShare = 0.08;
/** An overflow of this many pixels is only a margin or a rounding error. */
export const slack = 6;

/** The clicker passes optional folds, and those inside a figure or a prediction's question. */
const skipped =
  "[data-kind='optional'] *, :is([data-figure], [data-scene], [data-mermaid], [data-part='question']) details";

function stepOf(element: HTMLElement, direction: Direction): Step | undefined {
  if (element.matches(skipped) || element.parentElement?.closest("details:not([open])")) return;
  if (!(element instanceof HTMLDetailsElement)) {
    if (element.ariaDisabled === "true") return;
    return { element: element.closest("figure") ?? element, take: () => element.click() };
  }
  if (element.open === (direction === "next")) return;
  // A prediction keeps its own state, which its last button resets.
  const isPrediction = element.parentElement?.hasAttribute("data-prediction");
  const again = isPrediction && element.open && element.querySelector(":scope > button");
  return {
    element: isPrediction ? element.parentElement! : element,
    take: () => (again ? (again as HTMLElement).click() : (element.open = !element.open)),
  };
}

/** The pictures of lab figures that have a fixed height, and scroll by themselves. */
export function picturesIn(screen: HTMLElement): Element[] {
  return [...screen.querySelectorAll("[data-picture] > * > [role=group][tabindex]")];
}

function distanceToEnd(part: Element, direction: Direction): number {
  const { scrollTop, scrollHeight, clientHeight } = part;
  return direction === "next" ? scrollHeight - clientHeight - scrollTop : scrollTop;
}

/** Takes the screen's next or previous step, after scrolling to it. Returns false if there is none. */
export function stepWithin(screen: HTMLElement, direction: Direction): boolean {
  const controls = screen.querySelectorAll<HTMLElement>(`details, [data-go="${direction}"]`);
  const steps = [...controls].flatMap((control) => stepOf(control, direction) ?? []);
  const isNext = direction === "next";
  const step = isNext ? steps[0] : steps.at(-1);

  const view = screen.getBoundingClientRect();
  const box = step?.element.getBoundingClientRect();
  // The last line must get past the screen's faded edge.
  const bottom = view.bottom - view.height * fadedShare;
  const toStep = !box ? Infinity : isNext ? box.bottom - bottom : view.top - box.top;
  // A figure that is taller than the screen plays from its top in both directions.
  const isFigure = step?.element.tagName === "FIGURE";
  const toFigure = box && isFigure && isNext ? box.top - view.top : Infinity;
  const distance = Math.min(distanceToEnd(screen, direction), toStep, toFigure);
  if (distance > slack * (isFigure ? 4 : 1)) {
    const page = screen.clientHeight * (1 - overlap);
    const top = distance < screen.clientHeight * 0.9 ? distance : page;
    screen.scrollBy({ top: isNext ? top : -top });
    return true;
  }
  step?.take();
  if (step) return true;
  const picture = picturesIn(screen).find((each) => distanceToEnd(each, direction) > 4 * slack);
  picture?.scrollBy({ top: picture.clientHeight * (1 - overlap) * (isNext ? 1 : -1) });
  return picture !== undefined;
}
