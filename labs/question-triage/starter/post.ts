/** The parts of a useful report, most important first. */
export const items = ["actual", "steps", "version", "expected", "logs", "search"] as const;
export type Item = (typeof items)[number];

export interface Section {
  /** The heading's text, without the leading #. Empty for the text before the first heading. */
  heading: string;
  /** The lines outside code blocks. */
  prose: string[];
  /** The lines inside code blocks. */
  code: string[];
}

export interface Post {
  readonly channel: "issue" | "chat";
  /** An issue's title, or the opening line of a chat question. */
  readonly title: string;
  readonly body: string;
  /** Whether this is the author's first post in the project. */
  readonly firstTime: boolean;
  readonly comments: readonly {
    readonly from: "author" | "bot" | "other";
    readonly body: string;
  }[];
}

/** Identifies a canned sentence. An Item means the question that asks for that item. */
export type Sentence = Item | "welcome" | "report-privately" | "try-the-forum";

export interface Verdict {
  /** The labels that the post should have now. */
  readonly labels: readonly string[];
  /** The sentences of the bot's reply. Empty if it stays quiet. */
  readonly reply: readonly Sentence[];
}
