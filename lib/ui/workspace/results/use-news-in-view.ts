import { useEffect, useRef, type RefObject } from "react";
import { useLayout } from "../use-layout";

/**
 * Brings what is new into view when `news` changes: the top of the results, or, where the list is longer than its pane, the first
 * failure with its picture (below its stage's heading, which sticks to the top). Only the pane scrolls, and the focus stays where it is.
 *
 * @param news the report or partial run that is shown; undefined while nothing new is to be looked at
 * @param firstFailure id of the test to show, if one is to be shown rather than the top
 */
export function useNewsInView(
  news: object | undefined,
  firstFailure: string | undefined,
): RefObject<HTMLDivElement | null> {
  const pane = useRef<HTMLDivElement>(null);
  // A change of layout resets the scroll position.
  const layout = useLayout();
  useEffect(() => {
    const element = pane.current;
    if (!element || news === undefined) return;
    const show = () => bringIntoView(element, firstFailure);
    show();
    // After a reload the pane gets its width a frame later, and every line wraps anew. The picture loads later too.
    // So follow their sizes until the reader takes over.
    const sizes = new ResizeObserver(show);
    for (const part of [element, findTestRow(element, firstFailure)]) if (part) sizes.observe(part);
    const listening = new AbortController();
    const stop = () => {
      sizes.disconnect();
      listening.abort();
    };
    for (const type of ["wheel", "pointerdown", "keydown", "focusin"])
      element.addEventListener(type, stop, { passive: true, signal: listening.signal });
    return stop;
  }, [news, firstFailure, layout]);
  return pane;
}

function findTestRow(pane: HTMLElement, id: string | undefined): HTMLElement | undefined {
  return [...pane.querySelectorAll<HTMLElement>("[data-test]")].find(
    ({ dataset }) => dataset.test === id,
  );
}

/** The height of the heading of a test's stage, which covers the top of the list. */
function headingHeight(test: HTMLElement): number {
  return test.closest("[data-state]")?.querySelector("summary")?.offsetHeight ?? 0;
}

function bringIntoView(element: HTMLElement, firstFailure: string | undefined): void {
  element.scrollTop = 0;
  const test = findTestRow(element, firstFailure);
  if (!test) return;
  const paneRect = element.getBoundingClientRect();
  const { bottom } = test.getBoundingClientRect();
  if (bottom <= paneRect.bottom) return;
  const stage = test.closest("[data-state]") ?? test;
  // The tests that pass are news too: they stay in view if the failure fits below them.
  const stageTop = stage.getBoundingClientRect().top;
  const top =
    bottom - stageTop <= paneRect.height
      ? stageTop
      : test.getBoundingClientRect().top - headingHeight(test);
  element.scrollTop = top - paneRect.top;
}
