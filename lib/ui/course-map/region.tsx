import type { ReactNode } from "react";
import { Link } from "../primitives/link";
import { VisuallyHidden } from "../primitives/visually-hidden";
import { Glyph } from "./glyphs/glyph";
import styles from "./region.module.css";

export interface CourseMapModule {
  id: string;
  /** Position in the course, from 1. A map that is not about the order of study leaves it out. */
  number?: number;
  title: string;
  parts: readonly CourseMapPart[];
}

/** A lesson, as a part of the machine. */
export interface CourseMapPart {
  lesson: string;
  /** A short name that fits on the map. */
  label: string;
  /** Set if the label is not in the language of the page. */
  lang?: string | undefined;
  /** Where the lesson is; null while it is only planned. */
  href: string | null;
}

export interface RegionOptions {
  /** Small marks of what the reader has done, put beside the open parts. */
  markOf?: (lesson: string) => ReactNode;
  /** Draws the open parts, in place of plain links. */
  drawPart?: (part: CourseMapPart) => ReactNode;
  /** The page with the list of modules, if it is not the map's own. */
  listPath?: string;
}

/** A module's place on the map, with its lessons. Its number and name lead to the module's entry in the list of modules. */
export function Region({
  module,
  planned,
  markOf,
  drawPart,
  listPath = "",
}: RegionOptions & { module: CourseMapModule; planned: string }) {
  const open = module.parts.some((part) => part.href);
  return (
    // It has no name, because the course's page already has a landmark for each module.
    <section className={styles.region} data-planned={open ? undefined : ""}>
      <h3 className={styles.title}>
        <Link href={`${listPath}#module-${module.id}`}>
          {module.number && <span className={styles.number}>{module.number}</span>} {module.title}
        </Link>
      </h3>
      <ul className={styles.parts}>
        {module.parts.map((part) => (
          <li key={part.lesson} data-planned={part.href ? undefined : ""}>
            {part.href ? (
              (drawPart?.(part) ?? (
                <Link href={part.href} className={styles.part}>
                  <Glyph lesson={part.lesson} />
                  <span className={styles.label} lang={part.lang}>
                    {part.label}
                  </span>
                  {markOf?.(part.lesson)}
                </Link>
              ))
            ) : (
              <span className={styles.part}>
                <Glyph lesson={part.lesson} />
                <span className={styles.label}>
                  {part.label}
                  <VisuallyHidden> ({planned})</VisuallyHidden>
                </span>
              </span>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
