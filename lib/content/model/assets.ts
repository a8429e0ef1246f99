/** The files and links that a text refers to, as its page uses them. */

/** An image, an attachment, or a part of a text's bundle. */
export interface PublicFile {
  /** From the project's root. */
  readonly file: string;
  /** The URL path. It changes with the content, so browsers can cache it. */
  readonly address: string;
  /** If this is set, it is published in place of the file's own content. */
  readonly content?: Uint8Array;
}

export interface TextImage extends PublicFile {
  readonly width: number;
  readonly height: number;
}

/** A text's images, by the URL written in the text. */
export type TextImages = Readonly<Record<string, TextImage>>;

/** A text's attachments, by the URL written in the text. */
export type TextAttachments = Readonly<Record<string, PublicFile>>;

/** Maps each URL in a text to the URL that the page uses, or to null if the link is shown as text. */
export type TextLinks = Readonly<Record<string, string | null>>;
