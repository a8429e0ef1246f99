import type { CSSProperties, ReactNode } from "react";
import styles from "./mermaid-diagram.module.css";
import type { MdxMessages } from "./messages";
import { scrollable } from "./scrollable";

/** lib/content/mermaid draws the diagram and sets these. The children are its source. */
export interface MermaidDiagramProps {
  readonly light: string;
  readonly dark?: string;
  /** The background of a diagram that has one drawing for both themes. */
  readonly paper?: "light" | "dark";
  readonly width: string;
  readonly label: string;
  readonly children: ReactNode;
}

export function MermaidDiagram({
  light,
  dark,
  paper,
  width,
  label,
  children,
  strings,
}: MermaidDiagramProps & { readonly strings: MdxMessages }) {
  return (
    <figure className={styles.frame} data-mermaid>
      <div className={styles.scroll} data-paper={paper} {...scrollable(strings.diagram)}>
        <div
          role="img"
          aria-label={label || strings.diagramWithoutTitle}
          className={styles.drawings}
          style={{ "--width": width } as CSSProperties}
          dangerouslySetInnerHTML={{ __html: light + (dark ?? "") }}
        />
      </div>
      <details className={styles.source}>
        <summary>{strings.diagramSource}</summary>
        {children}
      </details>
    </figure>
  );
}
