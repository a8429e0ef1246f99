/** The findings that an import reports. Paths are absolute, and name the original files. */
import type { ContentIssue } from "@/lib/content/check/issue";

/** A file or folder that did not become a lesson, or whose lesson was left alone. */
export interface Skipped {
  readonly file: string;
  readonly reason:
    | "hidden"
    | "ignored"
    | "link"
    | "draft"
    | "excluded"
    | "outside"
    | "unlisted"
    | "language"
    | "support"
    | "empty"
    | "large"
    | "unreadable"
    | "invalid"
    | "edited"
    | "edited-copy"
    | "code"
    | "removed"
    | "withdrawn";
  readonly detail?: string | undefined;
}

/** A place in a note or in the settings that could not be converted, or was converted by a guess. */
export interface Unconverted {
  readonly file: string;
  readonly line: number;
  readonly kind:
    | "settings"
    | "link-missing"
    | "link-not-imported"
    | "anchor"
    | "embed"
    | "file-missing"
    | "file-private"
    | "file-outside"
    | "file-large"
    | "file-invalid"
    | "image-remote"
    | "download"
    | "template"
    | "code"
    | "unsupported"
    | "style-variable"
    | "field"
    | "guessed"
    | "encoding";
  /** The text at that place, as it was written. */
  readonly detail: string;
}

export interface Findings {
  readonly skipped: readonly Skipped[];
  readonly unconverted: readonly Unconverted[];
  /** The content check's issues. */
  readonly issues: readonly ContentIssue[];
}
