/** How long this page has been on the screen, in ms; the time behind another tab does not count. */
export class TimeOnScreen {
  #earlierMs = 0;
  #visibleSince = document.hidden ? undefined : performance.now();

  get ms(): number {
    return (
      this.#earlierMs +
      (this.#visibleSince === undefined ? 0 : performance.now() - this.#visibleSince)
    );
  }

  /** To be called whenever the page was hidden or shown. */
  readonly changed = (): void => {
    this.#earlierMs = this.ms;
    this.#visibleSince = document.hidden ? undefined : performance.now();
  };
}
