import { Glyph } from "../course-map/glyphs/glyph";
import { Link } from "../primitives/link";
import styles from "./outline.module.css";

export interface OutlineModule {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly summary: string;
  readonly href: string;
  /** The ids of its lessons. The first one's icon stands for the module. */
  readonly lessons: readonly string[];
}

/** The course's modules at a glance. */
export function Outline({ modules }: { readonly modules: readonly OutlineModule[] }) {
  return (
    <ol className={styles.outline}>
      {modules.map(({ id, number, title, summary, href, lessons }) => (
        <li key={id}>
          <Glyph lesson={lessons[0] ?? ""} className={styles.glyph} />
          <span className={styles.number} aria-hidden>
            {number}
          </span>
          <h3>
            <Link href={href}>{title}</Link>
          </h3>
          {summary && <p>{summary}</p>}
        </li>
      ))}
    </ol>
  );
}
