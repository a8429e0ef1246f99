"use client";
import { Tabs } from "@base-ui/react/tabs";
import { Toggle } from "@base-ui/react/toggle";
import { ToggleGroup } from "@base-ui/react/toggle-group";
import {
  type CSSProperties,
  type ReactNode,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import type { SourceFiles } from "@/lib/contract/report";
import type { LabSolutions, TradeOffs } from "@/lib/contract/solutions";
import { fill } from "@/lib/i18n/fill";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { highlightLines, type HighlightedToken } from "@/lib/ui/primitives/highlight";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useMediaQuery } from "../use-media-query";
import { useWords } from "../words";
import shared from "./dialogs.module.css";
import styles from "./solution-browser.module.css";

const allVersions = ["yours", "reference", "alternative"] as const;
type Version = (typeof allVersions)[number];
type Versions = Readonly<Record<Version, SourceFiles | undefined>>;

interface Props {
  readonly yours: SourceFiles;
  readonly solutions: LabSolutions;
  /** The file to begin with, if the trade-offs name none. */
  readonly firstPath: string;
}

/** A lab's trade-offs, and its solutions file by file. A wide screen shows two side by side, and a narrow one shows one. */
export function SolutionBrowser({ yours, solutions, firstPath }: Props): ReactNode {
  const t = useWords();
  const { files, translated, alternative, tradeOffs } = solutions;
  const versions: Versions = { yours, reference: translated ?? files, alternative };
  const paths = Object.keys(files);
  const [path, setPath] = useState(
    [fileNamedIn(tradeOffs, paths), firstPath].find((each) => each && each in files) ?? paths[0],
  );
  const isNarrow = useMediaQuery("(width < 56rem)");
  return (
    <div className={styles.browser}>
      {tradeOffs && <TradeOffNotes tradeOffs={tradeOffs} hasSecond={alternative !== undefined} />}
      <Tabs.Root
        value={path}
        onValueChange={(next) => setPath(String(next))}
        className={styles.files}
      >
        <Tabs.List
          aria-label={t.files.label}
          translate="no"
          className={classNames("notranslate", shared.files)}
        >
          {paths.map((each) => (
            <Tabs.Tab key={each} value={each} className={shared.file}>
              {each}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        <Tabs.Panel value={path} tabIndex={-1} className={styles.panes}>
          {!isNarrow && <Pane side="left" first="yours" versions={versions} path={path} />}
          <Pane
            side={isNarrow ? "only" : "right"}
            first="reference"
            versions={versions}
            path={path}
          />
        </Tabs.Panel>
      </Tabs.Root>
    </div>
  );
}

/** The first of the files that the text about the reference mentions in backticks. */
function fileNamedIn(
  tradeOffs: TradeOffs<string> | undefined,
  paths: readonly string[],
): string | undefined {
  return tradeOffs?.reference.split("`").find((piece) => paths.includes(piece));
}

function TradeOffNotes({
  tradeOffs,
  hasSecond,
}: {
  readonly tradeOffs: TradeOffs<string>;
  readonly hasSecond: boolean;
}): ReactNode {
  const t = useWords().passed.compare;
  const notes = [
    [t.reference, tradeOffs.reference],
    [hasSecond ? t.alternative : t.otherDesign, tradeOffs.alternative],
    [t.upstream, tradeOffs.upstream],
  ] as const;
  return (
    <details open className={styles.tradeOffs}>
      <summary>{inlineMarkup(tradeOffs.question)}</summary>
      <dl>
        {notes.map(
          ([name, text]) =>
            text && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{inlineMarkup(text)}</dd>
              </div>
            ),
        )}
      </dl>
    </details>
  );
}

function Pane({
  side,
  first,
  versions,
  path = "",
}: {
  readonly side: "left" | "right" | "only";
  readonly first: Version;
  readonly versions: Versions;
  readonly path: string | undefined;
}): ReactNode {
  const t = useWords().passed.compare;
  const [version, setVersion] = useState(first);
  const text = versions[version]?.[path] ?? "";
  const lines = useMemo(() => highlightLines(text), [text]);
  // Readers switch back and forth between versions, so each listing keeps its place.
  const key = `${version} ${path}`;
  const places = useRef(new Map<string, number>());
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    box.current?.scrollTo(0, places.current.get(key) ?? 0);
  }, [key]);

  return (
    <div className={styles.pane}>
      <ToggleGroup
        aria-label={t[side]}
        className={styles.versions}
        value={[version]}
        onValueChange={([next]) => next && setVersion(next as Version)}
      >
        {allVersions.map(
          (each) =>
            versions[each] && (
              <Toggle key={each} value={each}>
                {t.versions[each]}
              </Toggle>
            ),
        )}
      </ToggleGroup>
      <Scrollable
        ref={box}
        label={fill(t.listing, { version: t.versions[version], file: path })}
        translate="no"
        className={classNames("notranslate", styles.listing)}
        onScroll={({ currentTarget }) => places.current.set(key, currentTarget.scrollTop)}
      >
        <ol key={key}>
          {lines.map((pieces, line) => (
            <li key={line} style={indentOf(pieces)}>
              {pieces.map(({ text, kind }, index) => (
                <span key={index} data-kind={kind}>
                  {text}
                </span>
              ))}
            </li>
          ))}
        </ol>
      </Scrollable>
    </div>
  );
}

/** Tells the style sheet how far a line is indented, so that its wrapped part lines up below it. */
function indentOf([first]: readonly HighlightedToken[]): CSSProperties {
  return { "--indent": `${/^ */.exec(first?.text ?? "")?.[0].length}ch` } as CSSProperties;
}
