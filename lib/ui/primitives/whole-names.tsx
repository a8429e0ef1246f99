import styles from "./whole-names.module.css";

/** Anything longer may have to break to fit a narrow pane. */
const maxUnbrokenLength = 20;

/** A text whose lines don't break at the hyphen of a name such as web-a. The names of loops are set as code. */
export function WholeNames({ text }: { readonly text: string }) {
  // Splits off "for...in", "for...of", and each run of printable ASCII without spaces.
  return text.split(/(for\.{3}(?:in|of)|[!-~]+)/).map((part, index) =>
    /^for\.{3}(?:in|of)$/.test(part) ? (
      <code translate="no" key={index} className={styles.name}>
        {part}
      </code>
    ) : part.length <= maxUnbrokenLength && /\w-\w/.test(part) ? (
      <span key={index} className={styles.name}>
        {part}
      </span>
    ) : (
      part
    ),
  );
}
