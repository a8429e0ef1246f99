import { Download } from "lucide";
import { useState, type ReactNode } from "react";
import { labsOf, type Part } from "@/cluster/finale/outline";
import type { Chapter, Stop } from "@/cluster/finale/protocol";
import type { SourceFiles } from "@/lib/contract/report";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Transcript } from "@/lib/ui/tour/record";
import { download } from "@/lib/ui/workspace/download";
import { listOwnFiles } from "../store/partial-solution-files";
import { authorOfPart, ownSources } from "./authorship";
import styles from "./closing.module.css";
import { useFinale } from "./context";
import { AuthorBadge, PartNotes, PartSize } from "./part-status";

export const closingId = "built";

interface Props {
  readonly chapters: readonly Chapter[];
  readonly toSummary: ReactNode;
  readonly freeCluster: string | undefined;
}

/** The end of the track: the parts, the student's files, and where to go from here. */
export function Closing({ chapters, toSummary, freeCluster }: Props): ReactNode {
  const { outline, locale, words: all, found, labs, services } = useFinale();
  const words = all.closing;
  const { onward } = outline;
  const [downloadState, setDownload] = useState<"busy" | "failed">();
  const sources = ownSources(outline.parts.flatMap(labsOf), found?.files ?? {});
  const hasCode = Object.keys(sources).length > 0;

  async function downloadCode(): Promise<void> {
    const own: Record<string, SourceFiles> = {};
    for (const lab of Object.keys(labs)) {
      const files = found?.files[lab] ?? {};
      const finished = listOwnFiles(files).map((file) => [file, files[file]]);
      // The draft also has the student's code in files that are not finished, and so don't run.
      own[lab] = { ...(await services.loadChangedFiles(lab)), ...Object.fromEntries(finished) };
    }
    download("my-kubernetes.zip", await services.zipProject(own));
  }

  function startDownload(): void {
    setDownload("busy");
    downloadCode().then(
      () => setDownload(undefined),
      () => setDownload("failed"),
    );
  }

  return (
    <section id={closingId} className={styles.closing} tabIndex={-1}>
      <header>
        <div>
          <h2>{found && !hasCode ? words.titleOfNone : words.title}</h2>
          <p>{outline.closing[locale]}</p>
        </div>
        <div className={styles.actions}>
          {hasCode && (
            <Button busy={downloadState === "busy"} onClick={startDownload}>
              {downloadState !== "busy" && <Icon of={Download} />} {words.download}
            </Button>
          )}
          {freeCluster && !onward && (
            <LinkButton href={freeCluster}>{words.freeCluster}</LinkButton>
          )}
          {toSummary}
        </div>
      </header>
      {downloadState === "failed" && (
        <Notice tone="fail" role="alert" title={words.notDownloaded} />
      )}
      <ul className={styles.parts}>
        {outline.parts.map((part) => (
          <PartRow key={part.id} {...{ part, chapters }} />
        ))}
      </ul>
      {onward && (
        <div className={styles.onward}>
          <h3>{onward.title[locale]}</h3>
          <p>{inlineMarkup(onward.say[locale])}</p>
          <Transcript text={onward.commands} label={onward.title[locale]} />
        </div>
      )}
    </section>
  );
}

const breaksRule = ({ decisions }: Stop): boolean => decisions.some(({ violation }) => violation);

function PartRow({ part, chapters }: Pick<Props, "chapters"> & { readonly part: Part }): ReactNode {
  const { words: all, locale, labs, running } = useFinale();
  const words = all.closing;
  const stops = chapters
    .flatMap((chapter) => chapter.stops)
    .filter((stop) => stop.part === part.id);
  // Several chapters may have the same stop.
  const deeds = new Map(stops.map((stop) => [`${stop.title.en} ${breaksRule(stop)}`, stop]));
  const deeper = labsOf(part).flatMap((lab) => labs[lab]?.deeper ?? []);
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
        {deeper.length > 0 && <h4>{words.deeper}</h4>}
        {deeper.map(({ href, label }) => (
          <Link key={href} href={href}>
            {label}
          </Link>
        ))}
      </div>
    </li>
  );
}
