import { processState } from "@/lib/config/process-state";
import type { Languages } from "@/lib/i18n/locales";
import type { ContentStore } from "./store/content-store";

/** How `reconcile dev` in a course talks to the built site, which runs in the same process. */
export interface CoursePreview {
  /** The built site has no compiler, so the preview provides the content. */
  readonly store: Promise<ContentStore>;
  languages(): Promise<Languages>;
  /** The output of the last build, if it failed. */
  failure(): string | undefined;
}

/** Whether pages follow an author's edits: under `next dev`, or in the preview of a course. */
export function isAuthoring(): boolean {
  return process.env.NODE_ENV === "development" || processState.preview !== undefined;
}
