import { Network, RotateCcw } from "lucide";
import { useEffect, useRef, type ReactNode } from "react";
import { swappableParts } from "@/cluster/live/swappable-parts";
import type { StepLink } from "@/lib/contract/track";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Select } from "@/lib/ui/primitives/select";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { useMediaQuery } from "@/lib/ui/workspace/use-media-query";
import shared from "../common/console.module.css";
import { Clock } from "../console/clock";
import { useHasTouch } from "../console/layout";
import { Terminal } from "../console/terminal";
import { Trouble } from "../console/trouble";
import { UnsavedNotice } from "../console/unsaved-notice";
import type { Demonstration, Showcase } from "../showcase/showcase";
import type { PanelProps } from "../store/store";
import { Decisions, LogLines } from "./activity-lists";
import { DecisionPicture } from "./decision-picture";
import styles from "./demonstration.module.css";
import { ObjectTables } from "./object-tables";
import { findAuthor, PartCard } from "./part-card";
import { usePlayback } from "./use-playback";
import { demonstrationWords } from "./words";

interface Props extends PanelProps {
  readonly lab: string;
  readonly showcase: Showcase;
  readonly demonstration: Demonstration;
  readonly isEdited: boolean;
  readonly next: StepLink | undefined;
  /** The button that led to this view has disappeared, so the heading gets the focus. */
  readonly takesFocus: boolean;
  readonly onChoose: (file: string) => void;
  readonly onRepeat: () => void;
  readonly onShowAll: () => void;
}

/** Shows one part with its decisions and log lines, and beside it the cluster and its terminal. */
export function DemonstrationView(props: Props): ReactNode {
  const {
    lab,
    showcase,
    demonstration,
    isEdited,
    next,
    takesFocus,
    onChoose,
    onRepeat,
    onShowAll,
    ...panel
  } = props;

  const { state, locale } = panel;
  const words = demonstrationWords[locale];
  const { file, outcome } = demonstration;

  const { objects = [], decisions = [], lines = [], picture } = state.status?.activity ?? {};
  const playback = usePlayback(decisions);
  const options = showcase.demonstrations.map(({ file: value = "" }) => ({ value, label: value }));
  const name = swappableParts.find((part) => part.lab === lab)?.name[locale];

  const hasTouch = useHasTouch();
  const isNarrow = useMediaQuery("(width < 64rem)");
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (takesFocus) heading.current?.focus();
  }, [takesFocus]);

  // In one column, the picture is next to the decisions, and the expected result next to the terminal.
  const figure = picture && state.status && (
    <DecisionPicture
      name={picture}
      snapshot={state.status.snapshot}
      decisions={decisions}
      playback={playback}
      locale={locale}
    />
  );
  const expected = (
    <div className={styles.expected}>
      <h2>{words.expected}</h2>
      {state.parts && <p>{inlineMarkup(outcome[locale])}</p>}
    </div>
  );

  return (
    <section className={classNames(shared.console, styles.page)} aria-label={words.label}>
      <header className={styles.head}>
        <h1 ref={heading} tabIndex={-1}>
          {name ?? words.label}
        </h1>
        <Link href={`/${locale}/labs/${lab}`}>{words.back}</Link>
        <Clock {...panel} />
        <div className={shared.row}>
          {options.length > 1 && state.parts && (
            <Select
              className={styles.file}
              label={words.file}
              options={options}
              value={file}
              onValueChange={(chosen) => chosen !== file && onChoose(chosen)}
            />
          )}
          <Button size="small" kind="quiet" onClick={onRepeat}>
            <Icon of={RotateCcw} size={14} /> <span className={styles.label}>{words.again}</span>
          </Button>
          <Button size="small" onClick={onShowAll}>
            <Icon of={Network} size={14} /> <span className={styles.label}>{words.showAll}</span>
          </Button>
        </div>
        {next && <NextButtons size="small" next={next} />}
      </header>
      <div className={shared.notices}>
        <Trouble {...panel} />
        <UnsavedNotice {...panel} />
      </div>
      <div className={styles.columns}>
        <div className={styles.story}>
          {file ? (
            <PartCard state={state} locale={locale} lab={lab} file={file} isEdited={isEdited} />
          ) : (
            <div className={styles.part}>
              <h2>{words.noPart}</h2>
              <p>{inlineMarkup(showcase.role[locale])}</p>
            </div>
          )}
          {isNarrow ? figure : expected}
          {file && state.parts && (
            <Decisions
              title={words.decisions[findAuthor(state, lab, file)](file)}
              playback={picture && playback}
              decisions={decisions}
              locale={locale}
            />
          )}
          {file && state.sources[lab] === "mine" && <LogLines lines={lines} locale={locale} />}
        </div>
        <div className={styles.cluster}>
          <div className={styles.state}>
            {!isNarrow && figure}
            <ObjectTables tables={objects} locale={locale} />
          </div>
          {isNarrow && expected}
          <div className={styles.commands}>
            <h2>{words.terminal}</h2>
            <Terminal {...panel} keepsTables hasKeyBar={hasTouch} />
          </div>
        </div>
      </div>
    </section>
  );
}
