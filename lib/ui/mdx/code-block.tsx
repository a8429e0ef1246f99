import type { ComponentProps } from "react";
import { classNames } from "../primitives/class-names";
import { Link } from "../primitives/link";
import styles from "./code-block.module.css";
import { CopyButton } from "./copy-button";
import { getScrollBoxProps } from "./scrollable";
import type { MdxMessages } from "./messages";

/** lib/content writes the data attributes on a highlighted <pre>. */
export interface CodeBlockProps extends ComponentProps<"pre"> {
  readonly "data-language"?: string;
  readonly "data-title"?: string;
  readonly "data-numbered"?: string;
  /** The commands of a transcript, without prompts and output. */
  readonly "data-copy"?: string;
  /** Set for a picture that is drawn with characters. */
  readonly "data-unwrapped"?: string;
  readonly "data-replay"?: string;
  /** The URL of the instructions for setting up kind, if the course has them. */
  readonly kindHref?: string | null;
  readonly strings: MdxMessages;
  /** Name of a language for readers: `go` → `Go`. */
  readonly languageName: (language: string) => string;
}

/** A title that begins with a file's name is set as code; words are not. */
const isPath = /^[\w@./-]+\.\w+\b/;

/** A code block: a bar with its title or language and a copy button, and the code. Plain text without a title has no bar. */
export function CodeBlock({ strings, languageName, kindHref, children, ...pre }: CodeBlockProps) {
  const title = pre["data-title"];
  const replay = pre["data-replay"];
  const language = languageName(pre["data-language"] ?? "text");
  const isPlain = (pre["data-language"] ?? "text") === "text" && !title && !replay;

  return (
    <figure className={styles.block} data-code>
      <figcaption className={isPlain ? styles.corner : styles.bar}>
        {isPlain ? null : replay ? (
          <span>
            {kindHref ? <Link href={kindHref}>{strings.tryOnKind}</Link> : strings.tryOnKind}
            {" · "}
            {replay === "simulated" ? strings.simulatedOutput : strings.realOutput}
          </span>
        ) : title !== undefined && isPath.test(title) ? (
          <span translate="no" className={styles.path}>
            {title}
          </span>
        ) : (
          <span>{title ?? language}</span>
        )}
        <CopyButton
          text={pre["data-copy"]}
          copy={strings.copy}
          copied={strings.copied}
          failed={strings.copyFailed}
          className={styles.copy}
        />
      </figcaption>
      <pre
        {...getScrollBoxProps(strings.code(title ?? language))}
        translate="no"
        className={classNames(
          "notranslate",
          styles.code,
          pre["data-numbered"] !== undefined && styles.numbered,
          pre["data-unwrapped"] === undefined && styles.wraps,
        )}
      >
        {children}
      </pre>
    </figure>
  );
}
