import type { ReactNode } from "react";
import { labsOf, type Part } from "@/cluster/finale/outline";
import type { Chapter, Stop } from "@/cluster/finale/protocol";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { authorOfPart, ownSources } from "./authorship";
import styles from "./closing.module.css";
import { useFinale } from "./context";
import { DownloadButton } from "./download-button";
import { Onward } from "./onward";
import { AuthorBadge, PartNotes, PartSize } from "./part-status";

export const closingId = "built";

interface Props {
  readonly chapters: readonly Chapter[];
  readonly freeCluster: string | undefined;
}

/** The section below the player: what each part did, and how to take the code elsewhere. */
export function Closing({ chapters, freeCluster }: Props): ReactNode {
  const { outline, locale, words: all, found, services } = useFinale();
  const words = all.closing;
  const { onward } = outline;
  const sources = ownSources(outline.parts.flatMap(labsOf), found?.files ?? {});
  const hasCode = Object.keys(sources).length > 0;

  return (
    <section id={closingId} className={styles.closing} tabIndex={-1}>
      <header>
        <div>
          <h2>{words.title}</h2>
          <p>{outline.closing[locale]}</p>
        </div>
        <div className={styles.actions}>
          {found && hasCode && <DownloadButton locale={locale} zip={services.zipProject} />}
          {freeCluster && !onward && (
            <LinkButton href={freeCluster}>{words.freeCluster}</LinkButton>
          )}
        </div>
      </header>
      <ul className={styles.parts}>
        {outline.parts.map((part) => (
          <PartRow key={part.id} part={part} chapters={chapters} />
        ))}
      </ul>
      <Onward outline={outline} locale={locale} />
    </section>
  );
}

const breaksRule = ({ decisions }: Stop): boolean => decisions.some(({ violation }) => violation);

function PartRow({ part, chapters }: Pick<Props, "chapters"> & { readonly part: Part }): ReactNode {
  const { words: all, locale, running } = useFinale();
  const words = all.closing;
  const stops = chapters
    .flatMap((chapter) => chapter.stops)
    .filter((stop) => stop.part === part.id);
  // Several chapters may have the same stop.
  const deeds = new Map(stops.map((stop) => [`${stop.title.en} ${breaksRule(stop)}`, stop]));
  return (
    <li>
      <div className={styles.name}>
        <h3>{all.name(part)}</h3>
        {running && <AuthorBadge author={authorOfPart(part, running.files)} />}
        <PartSize part={part} />
        <PartNotes part={part} />
      </div>
      <div>
        <p className={styles.role}>{part.role[locale]}</p>
        {stops.length > 0 && <h4>{words.inRun}</h4>}
        <ul className={styles.deeds}>
          {[...deeds].map(([key, stop]) => (
            <li key={key}>
              {inlineMarkup(stop.title[locale])}
              {breaksRule(stop) && <strong>{all.brokeRule}</strong>}
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.links}>
        <h4>{words.upstream}</h4>
        <a href={part.upstream.url} translate="no">
          {part.upstream.name}
        </a>
      </div>
    </li>
  );
}
