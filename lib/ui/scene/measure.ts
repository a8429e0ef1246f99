/** Reads the positions of a picture's elements from the page. */
import type { Box } from "./geometry";
import type { Spot } from "./moves";

/** An element's position in the picture. It ignores transforms, so an item in flight is measured where it will land. */
export function boxOf(element: HTMLElement, picture: HTMLElement): Box {
  let x = element.offsetLeft;
  let y = element.offsetTop;
  let parent = element.offsetParent as HTMLElement | null;
  for (; parent && parent !== picture; parent = parent.offsetParent as HTMLElement | null) {
    x += parent.offsetLeft + parent.clientLeft;
    y += parent.offsetTop + parent.clientTop;
  }
  return { x, y, width: element.offsetWidth, height: element.offsetHeight };
}

export interface Measured {
  readonly element: HTMLElement;
  readonly box: Box;
}

/** The places and items of a picture, by `spotKey`. */
export type Spots = ReadonlyMap<string, Measured>;

export function spotKey({ place, item }: Spot): string {
  return item === undefined ? place : `${place} ${item}`;
}

export function measureSpots(picture: HTMLElement): Spots {
  const spots = new Map<string, Measured>();
  const add = (spot: Spot, element: HTMLElement) =>
    spots.set(spotKey(spot), { element, box: boxOf(element, picture) });
  for (const element of picture.querySelectorAll<HTMLElement>("[data-place]")) {
    const place = element.dataset.place ?? "";
    add({ place }, element);
    for (const item of element.querySelectorAll<HTMLElement>("[data-items] > *"))
      add({ place, item: item.dataset.item ?? "" }, item);
  }
  return spots;
}
