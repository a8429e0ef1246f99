/** The findings that an import reports. Paths are absolute, and name the original files. */
import type { ContentIssue } from "@/lib/content/issues/issue";

/** A file or folder that did not become a lesson, or whose lesson was left alone or is a draft. */
export interface Skipped {
  readonly file: string;
  readonly reason:
    | "hidden"
    | "ignored"
    | "link"
    | "draft"
    | "hidden-page"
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
    | "unsure"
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
    | "left-out"
    | "code"
    | "unsupported"
    | "style-variable"
    | "style"
    | "remote-content"
    | "code-option"
    | "navigation"
    | "field"
    | "guessed"
    | "encoding";
  /** The text at that place, as it was written. */
  readonly detail: string;
}

/** A part of the whole site that the course lacks. Any page may have relied on it. */
export interface Omitted {
  readonly kind: "wrapper" | "plugin" | "style" | "page" | "link" | "order" | "language";
  readonly file: string;
  readonly detail?: string | undefined;
}

/** A note whose lesson the import has written, or found up to date. */
export interface ImportedPage {
  readonly file: string;
  /** The components, partials and other files that it imports. Their findings are also its own. */
  readonly imports: readonly string[];
  /** Its code was not tried if it needs packages that the course lacks. */
  readonly missingPackages: readonly string[];
}

export interface Findings {
  readonly pages: readonly ImportedPage[];
  readonly skipped: readonly Skipped[];
  readonly unconverted: readonly Unconverted[];
  readonly omitted: readonly Omitted[];
  /** The content check's issues. */
  readonly issues: readonly ContentIssue[];
}
