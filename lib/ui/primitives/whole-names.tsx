import styles from "./whole-names.module.css";

/** Anything longer may have to break to fit a narrow pane. */
const longest = 20;

/** A text whose lines don't break at the hyphen of a name such as web-a. */
export function WholeNames({ text }: { readonly text: string }) {
  return text.split(/([!-~]+)/).map((part, index) =>
    part.length <= longest && /\w-\w/.test(part) ? (
      <span key={index} className={styles.name}>
        {part}
      </span>
    ) : (
      part
    ),
  );
}
