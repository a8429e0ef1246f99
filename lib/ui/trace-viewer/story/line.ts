/** One line of a story, with all that the list and the picture show of it. */
export interface Line {
  /** Index of its event in the trace. Undefined if the trace does not have it. */
  readonly index: number | undefined;
  readonly time: number;
  /** The process in whose lane it is drawn. Empty for the test, and for the network. */
  readonly process: string;
  /** A sentence without its full stop. */
  readonly text: string;
  readonly tone: "plain" | "fault" | "wrong";
  /** The message that it sends, receives or loses. */
  readonly message?: { readonly from: string; readonly to: string };
}
