import { memo, useCallback, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { highlightLines } from "@/lib/ui/primitives/highlight";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { SourceLine } from "@/cluster/tools/why/explanation";
import type { WhySite } from "./site";
import { locate, type RunCode, type SourceText } from "./source-text";
import styles from "./source-view.module.css";
import { pictureWords } from "./words";

interface Props {
  readonly source: SourceLine;
  readonly code: RunCode;
  readonly site: WhySite;
  readonly locale: Locale;
}

/** The file that made a write, scrolled to its line. */
export function SourceView({ source, code, site, locale }: Props): ReactNode {
  const words = pictureWords[locale].source;
  const [located] = useState(() => locate(source, code));
  const [isWanted, setWanted] = useState(located.kind === "published");
  const { value, failure } = useLoaded(
    useCallback(async () => ("load" in located ? located.load(site) : undefined), [located, site]),
    isWanted,
  );
  const loaded: SourceText | undefined = located.kind === "own" ? located : value;
  const frame = useRef<HTMLDivElement>(null);

  function request(): void {
    // The button is about to disappear.
    frame.current?.focus();
    setWanted(true);
    failure?.retry();
  }

  return (
    <div ref={frame} tabIndex={-1}>
      {located.kind === "mistake" || located.kind === "missing" ? (
        <Notice tone="info">{words[located.kind]}</Notice>
      ) : failure ? (
        <Notice tone="fail" role="alert" title={words.failed}>
          <Button size="small" onClick={request}>
            {words.retry}
          </Button>
        </Notice>
      ) : loaded && "refusal" in loaded ? (
        <Notice tone="warn" role="alert" title={loaded.refusal} />
      ) : loaded ? (
        <Listing text={loaded.text} source={source} locale={locale} />
      ) : isWanted ? (
        <p role="status">{words.loading}</p>
      ) : (
        <Notice tone="warn">
          <p>{words.reference}</p>
          <Button size="small" onClick={request}>
            {words.open}
          </Button>
        </Notice>
      )}
    </div>
  );
}

interface ListingProps {
  readonly text: string;
  readonly source: Pick<SourceLine, "file" | "line">;
  readonly locale: Locale;
  /** Leaves out the lines before the marked one, and doesn't scroll. */
  readonly isExcerpt?: boolean;
}

/** The page draws again with each tick of the cluster, and a file has thousands of pieces. */
export const Listing = memo(function Listing({
  text,
  source: { file, line },
  locale,
  isExcerpt = false,
}: ListingProps): ReactNode {
  const words = pictureWords[locale].source;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = box.current;
    const marked = element?.querySelector("mark");
    if (!element || !marked || isExcerpt) return;
    element.scrollTop = marked.offsetTop - (element.clientHeight - marked.offsetHeight) / 2;
    element.scrollIntoView({ block: "nearest" });
  }, [isExcerpt]);
  return (
    <figure className={styles.listing}>
      <figcaption>
        <code translate="no">{`${file}:${line}`}</code>
        <VisuallyHidden>{` ${words.marked} ${text.split("\n")[line - 1] ?? ""}`}</VisuallyHidden>
      </figcaption>
      <Scrollable ref={box} label={words.of(file, line)} className={styles.box}>
        <pre translate="no">
          {highlightLines(text).map((pieces, i) => {
            if (isExcerpt && i + 1 < line) return null;
            const Line = i + 1 === line ? "mark" : "span";
            return (
              <Line key={i} className={styles.line} data-number={i + 1}>
                {pieces.map(({ text, kind }, j) => (
                  <span key={j} data-kind={kind}>
                    {text}
                  </span>
                ))}
                {"\n"}
              </Line>
            );
          })}
        </pre>
      </Scrollable>
    </figure>
  );
});
