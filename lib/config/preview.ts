/** How `reconcile dev` in a course talks to the built site, which runs in the same process. */
export interface CoursePreview {
  /** The output of the last build, if it failed. */
  failure(): string | undefined;
  /** Calls back after each build. Returns a function that unsubscribes. */
  watch(onChange: () => void): () => void;
}

declare global {
  /** Set by scripts/commands/course/preview.ts before the site starts. */
  var reconcilePreview: CoursePreview | undefined;
}

/** Whether pages follow an author's edits: under `next dev`, or in the preview of a course. */
export function isAuthoring(): boolean {
  return process.env.NODE_ENV === "development" || globalThis.reconcilePreview !== undefined;
}
