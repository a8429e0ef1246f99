import { afterAwake } from "./awake";
import type { FromFrame, ToFrame } from "./protocol";

export interface FrameOptions {
  /** The sandbox page. */
  readonly url: string;
  /** Script of the workers, and what each is told when it starts. */
  readonly source: string;
  readonly setup: unknown;
  /** A new worker for each call, started beforehand. */
  readonly fresh: boolean;
  /** How long the page in the frame may take to answer once it has loaded; above it, the frame is taken for broken. */
  readonly patienceMs: number;
  /** The frame is gone, whoever removed it. */
  readonly onClose?: () => void;
}

/** How a call ended. But for a `result`, and a call that was `cancelled` before it began, the frame is gone. */
export type CallOutcome =
  | { readonly type: "result"; readonly result: unknown }
  /** The worker has had as much of the processor as it may take. */
  | { readonly type: "late" }
  /** There was so little of the processor to be had that nothing can be said. */
  | { readonly type: "busy" }
  | { readonly type: "cancelled" }
  /** The frame or its worker failed; `begun` if a worker was at the call. */
  | { readonly type: "broken"; readonly message: string; readonly begun: boolean };

export interface CallOptions {
  /** What a worker may do for the call, in pieces of known work (frame/pace.ts). */
  readonly pieces: number;
  /** How long all of it may take, waiting included, while the page is awake, in ms. */
  readonly longestMs: number;
  readonly signal: AbortSignal;
  /** What the worker tells on its way, and when it did by the frame's clock, in ms. */
  readonly onProgress?: (progress: unknown, at: number) => void;
}

interface Call extends CallOptions {
  readonly id: number;
  readonly settle: (outcome: CallOutcome) => void;
  begun: boolean;
  done: number;
}

/** Most calls are over before measuring is worth its cost, in ms. */
const unmeasuredMs = 300;
/** A frame that is measured says something many times a second. One that is silent for so long has crashed, in ms. */
const silenceMs = 20_000;

/**
 * One sandboxed iframe and what goes on in it. Everything that can happen settles a call: its answer, its limit, a fault of
 * the worker or the frame, a frame that never opens, `close`.
 */
export class FrameHost {
  readonly #frame: HTMLIFrameElement;
  readonly #channel = new MessageChannel();
  readonly #calls = new Map<number, Call>();
  readonly #options: FrameOptions;
  #next = 0;
  #closed = false;
  /** Ends the watch for a frame that says nothing. */
  #heard: (() => void) | undefined;

  constructor(options: FrameOptions) {
    this.#options = options;
    this.#channel.port1.onmessage = ({ data }: MessageEvent<FromFrame>) => this.#hear(data);
    this.#frame = document.createElement("iframe");
    this.#frame.setAttribute("sandbox", "allow-scripts");
    this.#frame.setAttribute("aria-hidden", "true");
    this.#frame.tabIndex = -1;
    this.#frame.title = "sandbox";
    this.#frame.hidden = true;
    this.#frame.src = options.url;
    // An opaque origin has no name to aim at; the window is that of the frame made here. What is sent before waits in the port.
    this.#frame.addEventListener(
      "load",
      () => {
        this.#frame.contentWindow?.postMessage("port", "*", [this.#channel.port2]);
        this.#listen(
          options.patienceMs,
          `The sandbox did not start within ${options.patienceMs / 1000} s.`,
        );
      },
      { once: true },
    );
    this.#send({
      type: "open",
      source: options.source,
      setup: options.setup,
      fresh: options.fresh,
    });
    document.body.append(this.#frame);
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Hands `data` to a worker. Never rejects. */
  call(data: unknown, options: CallOptions): Promise<CallOutcome> {
    const { signal } = options;
    if (this.#closed)
      return Promise.resolve({ type: "broken", message: "The sandbox is closed.", begun: false });
    if (signal.aborted) return Promise.resolve({ type: "cancelled" });
    return new Promise((resolve) => {
      const onAbort = (): void => this.#cancel(call);
      const stopWaiting = afterAwake(options.longestMs, () => this.#end(call, { type: "busy" }));
      const call: Call = {
        ...options,
        id: this.#next++,
        begun: false,
        done: 0,
        settle: (outcome) => {
          stopWaiting();
          signal.removeEventListener("abort", onAbort);
          this.#calls.delete(call.id);
          resolve(outcome);
        },
      };
      signal.addEventListener("abort", onAbort);
      this.#calls.set(call.id, call);
      this.#send({ type: "call", id: call.id, data });
    });
  }

  /** Removes the frame, and with it every worker, whatever it is stuck in. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#heard?.();
    // Removing the element ends the frame's process; terminating a worker would leave a loop in a built-in running.
    this.#frame.remove();
    this.#channel.port1.close();
    this.#options.onClose?.();
    for (const call of [...this.#calls.values()]) call.settle({ type: "cancelled" });
  }

  #send(message: ToFrame): void {
    this.#channel.port1.postMessage(message);
  }

  #hear(message: FromFrame): void {
    this.#heard?.();
    if (message.type === "opened") return;
    const call = this.#calls.get(message.id);
    if (message.type === "fault" && !call) return this.#break(message.message);
    if (!call) return;
    if (message.type === "begun") {
      call.begun = true;
      setTimeout(() => this.#measure(call), unmeasuredMs);
    } else if (message.type === "pace") {
      call.done += 1;
      if (call.done >= call.pieces) this.#end(call, { type: "late" });
      else this.#watch();
    } else if (message.type === "progress") {
      for (const [progress, at] of message.progress) call.onProgress?.(progress, at);
      if (call.done > 0) this.#watch();
    } else if (message.type === "result") {
      call.settle({ type: "result", result: message.result });
      // Starting a worker takes a core, so the page paints the result first.
      if (this.#options.fresh)
        requestAnimationFrame(() => setTimeout(() => this.#send({ type: "prepare" })));
    } else call.settle({ type: "broken", message: message.message, begun: true });
  }

  #measure(call: Call): void {
    if (!this.#calls.has(call.id) || this.#closed) return;
    this.#send({ type: "pace", id: call.id });
    this.#watch();
  }

  #watch(): void {
    if (!this.#closed) this.#listen(silenceMs, "The sandbox has crashed.");
  }

  /** Takes the frame for broken if it says nothing for so long. */
  #listen(ms: number, message: string): void {
    this.#heard?.();
    this.#heard = afterAwake(ms, () => this.#break(message));
  }

  #end(call: Call, outcome: CallOutcome): void {
    call.settle(outcome);
    this.close();
  }

  #cancel(call: Call): void {
    call.settle({ type: "cancelled" });
    if (call.begun && this.#options.fresh) this.close();
  }

  #break(message: string): void {
    for (const call of [...this.#calls.values()])
      call.settle({ type: "broken", message, begun: call.begun });
    this.close();
  }
}
