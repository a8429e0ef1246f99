/** The student's function that a test calls for one pass. */
export type Caller = "sync" | "onEvent";

/** Notices a pass that returns before its requests have finished, which means that an `await` is missing. */
export class OpenRequests {
  readonly #open = new Map<Promise<unknown>, string>();
  readonly #onEarlyReturn: (caller: Caller, request: string) => never;
  /** The function that returned last. It is undefined while a pass runs. */
  #returned: Caller | undefined;
  /** `Promise.all` stops waiting at the first error, so after one, correct code can leave requests open. */
  #sawError = false;

  constructor(onEarlyReturn: (caller: Caller, request: string) => never) {
    this.#onEarlyReturn = onEarlyReturn;
  }

  add(request: string, answer: Promise<unknown>): void {
    this.#open.set(answer, request);
    answer.then(
      () => this.#open.delete(answer),
      () => (this.#sawError = true),
    );

    // A late request's own line is correct, so the test fails outside that call, and blames no line.
    if (this.#returned === undefined) return;
    Promise.resolve()
      .then(() => this.#check())
      .catch(() => {});
  }

  async during(caller: Caller, pass: () => Promise<void>): Promise<void> {
    this.#returned = undefined;
    await pass();
    this.#returned = caller;
    this.#check();
  }

  #check(): void {
    if (this.#returned === undefined || this.#sawError) return;
    for (const request of this.#open.values()) this.#onEarlyReturn(this.#returned, request);
  }
}
