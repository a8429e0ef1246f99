import { afterAwake } from "./awake";
import type { FromFrame, ToFrame } from "./protocol";

export interface FrameOptions {
  /** The sandbox page. */
  readonly url: string;
  /** The workers' script, and the setup message that each worker gets when it starts. */
  readonly source: string;
  readonly setup: unknown;
  /** Whether each call gets a new worker, which is started in advance. */
  readonly fresh: boolean;
  /** How long the frame may take to respond after it has loaded, before it counts as broken. */
  readonly patienceMs: number;
  /** Called when the frame is removed, for any reason. */
  readonly onClose?: () => void;
}

/**
 * How a call ended. The frame is removed in all cases except a `result` and a call that was
 * `cancelled` before it began.
 */
export type CallOutcome =
  | { readonly type: "result"; readonly result: unknown }
  /** The worker has used up its processor budget. */
  | { readonly type: "late" }
  /** The computer was too busy for the call to finish. */
  | { readonly type: "busy" }
  | { readonly type: "cancelled" }
  /** The frame or its worker failed. `begun` is true if a worker had started on the call. */
  | { readonly type: "broken"; readonly message: string; readonly begun: boolean };

export interface CallOptions {
  /** The call's processor budget, in pieces of known work (frame/pace.ts). With `Infinity`, the worker is not measured. */
  readonly pieces: number;
  /**
   * The overall timeout in ms, including waiting, counted while the page is awake. The download of
   * the sandbox page does not count, and has the same timeout of its own.
   */
  readonly longestMs: number;
  readonly signal: AbortSignal;
  /** Receives the worker's progress messages, with their time in ms on the frame's clock. */
  readonly onProgress?: (progress: unknown, at: number) => void;
  /** The host calls this when the call starts or stops waiting for the network. */
  readonly onDownload?: ((isDownloading: boolean) => void) | undefined;
}

interface Call extends CallOptions {
  readonly id: number;
  readonly settle: (outcome: CallOutcome) => void;
  begun: boolean;
  /** How many pieces of its processor budget the call has used. */
  done: number;
  cancelTimeout?: () => void;
}

/**
 * Measuring occupies a core, so it starts only after this many ms. By then, correct code has
 * usually finished, even in the largest lab.
 */
const unmeasuredMs = 1_000;
/**
 * A frame sends many messages a second while it is measured. After this many ms of silence, it
 * counts as crashed.
 */
const silenceMs = 20_000;

/**
 * One sandboxed iframe and its calls. Every call settles: by a result, a limit, a failure of the
 * worker or the frame, a frame that never opens, or `close`.
 */
export class FrameHost {
  readonly #frame: HTMLIFrameElement;
  readonly #channel = new MessageChannel();
  readonly #calls = new Map<number, Call>();
  readonly #options: FrameOptions;
  #nextCallId = 0;
  #closed = false;
  #loaded = false;
  /** Cancels the timer that detects a silent frame. */
  #cancelSilenceTimer: (() => void) | undefined;

  constructor(options: FrameOptions) {
    this.#options = options;
    this.#channel.port1.onmessage = ({ data }: MessageEvent<FromFrame>) =>
      this.#handleMessage(data);
    this.#frame = document.createElement("iframe");
    this.#frame.setAttribute("sandbox", "allow-scripts");
    this.#frame.setAttribute("aria-hidden", "true");
    this.#frame.tabIndex = -1;
    this.#frame.title = "sandbox";
    this.#frame.hidden = true;
    this.#frame.src = options.url;
    // An opaque origin cannot be named as the target, but the window is the one created here.
    // Earlier messages wait in the port.
    this.#frame.addEventListener(
      "load",
      () => {
        this.#loaded = true;
        for (const call of this.#calls.values()) {
          call.onDownload?.(false);
          this.#restartTimeout(call);
        }
        this.#frame.contentWindow?.postMessage("port", "*", [this.#channel.port2]);
        this.#expectMessage(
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

  /** Whether the sandbox page has been downloaded. */
  get loaded(): boolean {
    return this.#loaded;
  }

  /** Passes `data` to a worker. Never rejects. */
  call(data: unknown, options: CallOptions): Promise<CallOutcome> {
    const { signal } = options;
    if (this.#closed)
      return Promise.resolve({ type: "broken", message: "The sandbox is closed.", begun: false });
    if (signal.aborted) return Promise.resolve({ type: "cancelled" });
    return new Promise((resolve) => {
      const onAbort = (): void => this.#cancel(call);
      const call: Call = {
        ...options,
        id: this.#nextCallId++,
        begun: false,
        done: 0,
        settle: (outcome) => {
          call.cancelTimeout?.();
          signal.removeEventListener("abort", onAbort);
          this.#calls.delete(call.id);
          resolve(outcome);
        },
      };
      signal.addEventListener("abort", onAbort);
      this.#calls.set(call.id, call);
      this.#restartTimeout(call);
      this.#send({ type: "call", id: call.id, data });
    });
  }

  /** Removes the frame and all its workers, even those that are stuck. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#cancelSilenceTimer?.();
    // Removing the element ends the frame's process. `terminate()` would not stop a built-in.
    this.#frame.remove();
    this.#channel.port1.close();
    this.#options.onClose?.();
    for (const call of [...this.#calls.values()]) call.settle({ type: "cancelled" });
  }

  #restartTimeout(call: Call): void {
    call.cancelTimeout?.();
    call.cancelTimeout = afterAwake(call.longestMs, () => {
      if (this.#loaded) this.#end(call, { type: "busy" });
      else this.#failAllCalls(`${this.#options.url} did not load. Check your connection.`);
    });
  }

  #send(message: ToFrame): void {
    this.#channel.port1.postMessage(message);
  }

  #handleMessage(message: FromFrame): void {
    this.#cancelSilenceTimer?.();
    if (message.type === "opened") return;
    const call = this.#calls.get(message.id);
    if (message.type === "fault" && !call) return this.#failAllCalls(message.message);
    if (!call) return;
    if (message.type === "begun") {
      call.begun = true;
      if (call.pieces < Infinity) setTimeout(() => this.#measure(call), unmeasuredMs);
    } else if (message.type === "pace") {
      call.done += 1;
      if (call.done >= call.pieces) this.#end(call, { type: "late" });
      else this.#watchForCrash();
    } else if (message.type === "progress") {
      for (const [progress, at] of message.progress) call.onProgress?.(progress, at);
      if (call.done > 0) this.#watchForCrash();
    } else if (message.type === "result") {
      call.settle({ type: "result", result: message.result });
      // Starting a worker occupies a core, so let the page paint the result first.
      if (this.#options.fresh)
        requestAnimationFrame(() => setTimeout(() => this.#send({ type: "prepare" })));
    } else call.settle({ type: "broken", message: message.message, begun: true });
  }

  #measure(call: Call): void {
    if (!this.#calls.has(call.id) || this.#closed) return;
    this.#send({ type: "pace", id: call.id });
    this.#watchForCrash();
  }

  #watchForCrash(): void {
    if (!this.#closed) this.#expectMessage(silenceMs, "The sandbox has crashed.");
  }

  /** Treats the frame as broken if it sends nothing for `ms`. */
  #expectMessage(ms: number, message: string): void {
    this.#cancelSilenceTimer?.();
    this.#cancelSilenceTimer = afterAwake(ms, () => this.#failAllCalls(message));
  }

  #end(call: Call, outcome: CallOutcome): void {
    call.settle(outcome);
    this.close();
  }

  #cancel(call: Call): void {
    call.settle({ type: "cancelled" });
    if (call.begun && this.#options.fresh) this.close();
  }

  #failAllCalls(message: string): void {
    for (const call of [...this.#calls.values()])
      call.settle({ type: "broken", message, begun: call.begun });
    this.close();
  }
}
