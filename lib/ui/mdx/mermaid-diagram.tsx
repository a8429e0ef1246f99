import { Suspense, type CSSProperties, type ReactNode } from "react";
import { LazyEnlargeDiagram } from "./lazy-enlarge-diagram";
import styles from "./mermaid-diagram.module.css";
import type { MdxMessages } from "./messages";
import { OutsideReaderView } from "./reader-view";

/** lib/content/mermaid draws the diagram and sets these. The children are its source. */
export interface MermaidDiagramProps {
  readonly light: string;
  readonly dark?: string;
  /** The background of a diagram that has one drawing for both themes. */
  readonly paper?: "light" | "dark";
  readonly width: string;
  /** The type of the node around the diagram, which is `root` outside any list, callout or fold. */
  readonly place: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** The labels of a wider diagram would be under 11 pixels in a lesson's column, so it takes the page's width. */
const widestInColumn = 850;

export function MermaidDiagram({
  light,
  dark,
  paper,
  width,
  place,
  label,
  children,
  strings,
}: MermaidDiagramProps & { readonly strings: MdxMessages }) {
  const isWide = place === "root" && Number(width) > widestInColumn;
  return (
    <figure className={styles.frame} data-mermaid data-wide-figure={isWide ? "" : undefined}>
      <OutsideReaderView className={styles.paper} data-paper={paper}>
        <div
          role="img"
          aria-label={label || strings.diagramWithoutTitle}
          className={styles.drawings}
          style={{ "--width": width } as CSSProperties}
          dangerouslySetInnerHTML={{ __html: light + (dark ?? "") }}
        />
      </OutsideReaderView>
      <Suspense>
        <LazyEnlargeDiagram width={Number(width)} paper={paper} strings={strings.enlarge} />
      </Suspense>
      <details className={styles.source}>
        <summary>{strings.diagramSource}</summary>
        {children}
      </details>
    </figure>
  );
}
