/** Messages from the page to a sandbox frame, sent over their port. */
export type ToFrame =
  /**
   * The first message. `source` is the workers' script. With `fresh`, each call gets a new worker.
   */
  | {
      readonly type: "open";
      readonly source: string;
      readonly setup: unknown;
      readonly fresh: boolean;
    }
  | { readonly type: "call"; readonly id: number; readonly data: unknown }
  /** Start the worker for the next call, if there is none. */
  | { readonly type: "prepare" }
  /** Start measuring the processor time of the call in progress. */
  | { readonly type: "pace"; readonly id: number };

export type FromFrame =
  /** The frame has loaded, and its workers are starting. */
  | { readonly type: "opened"; readonly id: -1 }
  /** The worker has started on the call. */
  | { readonly type: "begun"; readonly id: number }
  /** The measuring worker finished another piece of known work during the call. */
  | { readonly type: "pace"; readonly id: number }
  /**
   * The call's progress, with times in ms on the frame's clock. If the call is killed, this is all
   * that is known about it.
   */
  | {
      readonly type: "progress";
      readonly id: number;
      readonly progress: readonly (readonly [progress: unknown, at: number])[];
    }
  | { readonly type: "result"; readonly id: number; readonly result: unknown }
  /** The worker failed. `id` is the call's id, or -1 if there was no call. */
  | { readonly type: "fault"; readonly id: number; readonly message: string };

/** Messages from a frame to a worker. */
export type ToWorker =
  | { readonly type: "setup"; readonly setup: unknown }
  | { readonly type: "call"; readonly data: unknown };

export type FromWorker =
  | { readonly type: "ready" }
  /** The frame collects progress for a moment before it passes it on, unless it is `urgent`. */
  | { readonly type: "progress"; readonly progress: unknown; readonly urgent: boolean }
  | { readonly type: "result"; readonly result: unknown }
  | { readonly type: "fault"; readonly message: string };
