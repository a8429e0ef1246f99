/** `AbortController` and `AbortSignal`, with the parts of the standard that the library leaves out. */
import Controller from "bare-abort-controller";
import { redefine } from "../redefine";

const codes: Readonly<Record<string, number>> = { AbortError: 20, TimeoutError: 23 };

class LabDOMException extends Error {
  constructor(message = "", name = "Error") {
    super(message);
    redefine(this, { name, code: codes[name] ?? 0 });
  }
}
Object.defineProperty(LabDOMException, "name", { value: "DOMException" });

const createReason = (): Error => new LabDOMException("This operation was aborted", "AbortError");

export function installAbort(realm: typeof globalThis): void {
  const Signal = Controller.AbortSignal as unknown as typeof AbortSignal;
  const { abort } = Controller.prototype;
  const { dispatchEvent } = Signal.prototype;
  const createAborted = Signal.abort;
  redefine(Controller.prototype, {
    abort(this: Controller, reason: unknown = createReason()): void {
      abort.call(this, reason);
    },
  });
  redefine(Signal, {
    abort: (reason: unknown = createReason()): AbortSignal => createAborted(reason),
    timeout(ms: number): unknown {
      const controller = new Controller();
      const message = "The operation was aborted due to timeout";
      setTimeout(() => controller.abort(new LabDOMException(message, "TimeoutError")), ms);
      return controller.signal;
    },
  });
  redefine(Signal.prototype, {
    dispatchEvent(this: AbortSignal, event: Event): boolean {
      if (this.onabort) this.addEventListener("abort", this.onabort, { once: true });
      return dispatchEvent.call(this, event);
    },
  });
  redefine(realm, {
    AbortController: Controller,
    AbortSignal: Signal,
    DOMException: LabDOMException,
  });
}
