import type { ReactNode } from "react";
import type { ConsoleOutput } from "@/cluster/finale/protocol";
import { getScrollBoxProps } from "@/lib/ui/mdx/scrollable";
import styles from "./console-output.module.css";
import { useFinale } from "./context";

/** Shows the console output of the student's code since the previous stop. */
export function ConsolePanel({ output }: { readonly output: ConsoleOutput }): ReactNode {
  const words = useFinale().words.console;
  const { lines, omitted } = output;
  return (
    // A screen reader announces each stop, but should not read out a whole log.
    <details className={styles.console} aria-live="off" open>
      <summary>{words.title}</summary>
      <div {...getScrollBoxProps(words.title)}>
        {omitted > 0 && <p>{words.omitted(omitted)}</p>}
        <ol translate="no">
          {lines.map(({ text, at, process, count }, index) => {
            const origin = [at && `${at.file}:${at.line}`, process, count > 1 && `×${count}`];
            return (
              <li key={index}>
                <samp>{text}</samp> <small>{origin.filter(Boolean).join(" · ")}</small>
              </li>
            );
          })}
        </ol>
      </div>
    </details>
  );
}
