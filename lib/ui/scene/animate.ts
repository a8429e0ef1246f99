/** Animates a picture that has just been redrawn, so that its items seem to come from their old positions. */
import { getPointAlong, center, type Box, type Line } from "./geometry";
import { spotKey, type Spots } from "./measure";
import type { Moves } from "./moves";

/** Durations in ms. */
export const travelTime = 750;
export const moveTime = 600;
const easing = "cubic-bezier(0.4, 0, 0.2, 1)";

export function prefersStillness(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

export function animateItems(
  picture: HTMLElement,
  { moves, gone }: Moves,
  before: Spots,
  after: Spots,
): void {
  const timing = { duration: moveTime, easing };
  for (const { from, to, changed } of moves) {
    const target = after.get(spotKey(to));
    if (!target) continue;
    const oldBox = from && before.get(spotKey(from))?.box;
    // The browser restarts from the item's real position if the reader steps quickly.
    target.element.getAnimations().forEach((animation) => animation.cancel());
    if (!oldBox) {
      target.element.animate({ opacity: [0, 1], scale: [0.5, 1] }, timing);
      continue;
    }
    const x = center(oldBox).x - center(target.box).x;
    const y = center(oldBox).y - center(target.box).y;
    if (x !== 0 || y !== 0)
      target.element.animate({ translate: [`${x}px ${y}px`, "0 0"], zIndex: [3, 3] }, timing);
    if (changed) target.element.animate({ scale: [1, 1.12, 1] }, timing);
  }
  for (const spot of gone) {
    const old = before.get(spotKey(spot));
    // A bar has no shape outside its chart.
    if (old && after.get(spot.place)?.element.dataset.kind !== "chart")
      fadeOut(picture, old.element.cloneNode(true) as HTMLElement, old.box);
  }
}

/** Moves a message's label from the sender to the receiver, and then shows it where it rests. */
export function animateMessage(label: HTMLElement, line: Line, rest: Box, lost: boolean): void {
  const translateAt = (part: number) => {
    const { x, y } = getPointAlong(line, part);
    return `${x - center(rest).x}px ${y - center(rest).y}px`;
  };
  const end = translateAt(lost ? 0.5 : 1);
  label.animate(
    [
      { translate: translateAt(0), opacity: 0, scale: 0.6 },
      { translate: translateAt(0), opacity: 1, scale: 1, offset: 0.1, easing },
      { translate: end, opacity: 1, scale: 1, offset: 0.55 },
      { translate: end, opacity: 0, scale: 0.6, offset: 0.68 },
      { translate: "0 0", opacity: 0, scale: 1, offset: 0.75 },
      { translate: "0 0", opacity: 1, scale: 1 },
    ],
    travelTime / 0.55,
  );
}

function fadeOut(picture: HTMLElement, copy: HTMLElement, { x, y, width }: Box): void {
  Object.assign(copy.style, {
    position: "absolute",
    left: `${x}px`,
    top: `${y}px`,
    minWidth: `${width}px`,
  });
  copy.ariaHidden = "true";
  picture.append(copy);
  const fading = copy.animate({ opacity: [1, 0], scale: [1, 0.5] }, { duration: 400, easing });
  fading.onfinish = fading.oncancel = () => copy.remove();
}
