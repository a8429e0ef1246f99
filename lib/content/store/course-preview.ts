import type { Languages } from "@/lib/i18n/locales";
import type { ContentStore } from "./content-store";

/** How `reconcile dev` in a course talks to the built site, which runs in the same process. */
export interface CoursePreview {
  /** The built site has no compiler, so the preview provides the content. */
  readonly store: Promise<ContentStore>;
  languages(): Promise<Languages>;
}
