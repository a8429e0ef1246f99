import { Network, RotateCcw } from "lucide";
import { useEffect, useRef, type ReactNode } from "react";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import shared from "../common/console.module.css";
import { Clock } from "../console/clock";
import { useIsStacked } from "../console/layout";
import { Terminal } from "../console/terminal";
import { Trouble } from "../console/trouble";
import { UnsavedNotice } from "../console/unsaved-notice";
import type { Demonstration, Showcase } from "../showcase/showcase";
import type { PanelProps } from "../store/store";
import { Decisions, LogLines } from "./activity-lists";
import styles from "./demonstration.module.css";
import { ObjectTables } from "./object-tables";
import { findAuthor, PartCard } from "./part-card";
import { demonstrationWords } from "./words";

interface Props extends PanelProps {
  readonly lab: string;
  readonly showcase: Showcase;
  readonly demonstration: Demonstration;
  readonly isEdited: boolean;
  /** The button that led to this view has disappeared, so the heading gets the focus. */
  readonly takesFocus: boolean;
  readonly onRepeat: () => void;
  readonly onShowAll: () => void;
}

/** Shows one part, the objects that it affects, its decisions and log lines, and the terminal. */
export function DemonstrationView(props: Props): ReactNode {
  const { lab, showcase, demonstration, isEdited, takesFocus, onRepeat, onShowAll, ...panel } =
    props;
  const { state, locale } = panel;
  const words = demonstrationWords[locale];
  const { file, outcome } = demonstration;
  const { objects = [], decisions = [], lines = [] } = state.status?.activity ?? {};
  const name = swappableParts.find((part) => part.lab === lab)?.name[locale];
  const isStacked = useIsStacked();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (takesFocus) heading.current?.focus();
  }, [takesFocus]);

  return (
    <section className={classNames(shared.console, styles.page)} aria-label={words.label}>
      <header className={styles.head}>
        <h1 ref={heading} tabIndex={-1}>
          {name ?? words.label}
        </h1>
        <Link href={`/${locale}/labs/${lab}`}>{words.back}</Link>
        <Clock {...panel} />
        <div className={shared.row}>
          <Button size="small" kind="quiet" onClick={onRepeat}>
            <Icon of={RotateCcw} size={14} /> {words.again}
          </Button>
          <Button size="small" onClick={onShowAll}>
            <Icon of={Network} size={14} /> {words.showAll}
          </Button>
        </div>
      </header>
      <div className={shared.notices}>
        <Trouble {...panel} />
        <UnsavedNotice {...panel} />
      </div>
      <div className={styles.columns}>
        <div className={styles.subject}>
          {file ? (
            <PartCard {...{ state, locale, lab, file, isEdited }} />
          ) : (
            <div className={styles.part}>
              <h2>{words.noPart}</h2>
              <p>{inlineMarkup(showcase.role[locale])}</p>
            </div>
          )}
          <ObjectTables tables={objects} locale={locale} />
        </div>
        {file && (
          <div className={styles.activity}>
            {state.parts && (
              <Decisions
                title={words.decisions[findAuthor(state, lab, file)](file)}
                {...{ decisions, locale }}
              />
            )}
            {state.sources[lab] === "mine" && <LogLines {...{ lines, locale }} />}
          </div>
        )}
        <div className={styles.commands}>
          <div className={styles.expected}>
            <h2>{words.expected}</h2>
            {state.parts && <p>{inlineMarkup(outcome[locale])}</p>}
          </div>
          <h2>{words.terminal}</h2>
          <Terminal {...panel} wrapsTables hasKeyBar={isStacked} />
        </div>
      </div>
    </section>
  );
}
