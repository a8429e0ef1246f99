import { Glyph } from "../course-map/glyphs/glyph";
import type { OutlineModule } from "./outline";
import styles from "./topics.module.css";

/** The names of the course's modules. They are not links, so that the page has few ways in. */
export function Topics({ modules }: { readonly modules: readonly OutlineModule[] }) {
  return (
    <ol className={styles.topics}>
      {modules.map(({ id, title, lessons }) => (
        <li key={id}>
          <Glyph lesson={lessons[0] ?? ""} />
          {title}
        </li>
      ))}
    </ol>
  );
}
