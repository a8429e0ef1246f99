import { ChevronLeft, ChevronRight, Columns2, GitBranch, SkipForward, Trash2 } from "lucide";
import { useId, useState, type ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { axisOf } from "@/cluster/session/timeline/marks";
import type { Moment } from "@/cluster/session/timeline/history";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { Comparison } from "./comparison";
import { CopyLink } from "./copy-link";
import { commandNear, faultText, nameOf, describeForScreenReader } from "./describe";
import styles from "./timeline.module.css";
import { besideCommand, Track } from "./track";
import type { RunsProps } from "./use-runs";
import { timelineWords } from "./words";

/** Goes under the terminal. A solution or a demo is a script and has no recording, so it has no timeline. */
export function Timeline({
  canShare = true,
  ...props
}: RunsProps & { readonly canShare?: boolean }): ReactNode {
  const { runs, view, state, locale } = props;
  const words = timelineWords[locale];
  const keysId = useId();
  const [hovered, setHovered] = useState<Moment>();
  const { past, access, status, isReplay } = state;
  const { moment, shown, branches } = view;
  if (isReplay) return null;
  const select = (one: Moment | undefined): void => (one ? runs.lookAt(one) : runs.backToNow());
  const showsFaults =
    access.disclosure === "open" || (status !== undefined && !status.snapshot.showsOnlySymptoms);
  const described = hovered ?? moment;
  const command = described && commandNear(past, described, locale);
  const faults = (showsFaults && described?.snapshot.faults) || [];
  const hasDetails = command !== undefined || faults.length > 0;

  return (
    <section className={styles.timeline} aria-label={words.title}>
      <p className={styles.readout} data-has-details={hasDetails}>
        <strong>{described ? clockText(described.at) : words.title}</strong>
        <span className={styles.details}>
          {faults.map((fault, i) => (
            <em key={i}>{faultText(fault, locale)}</em>
          ))}
          {described ? command?.relation : words.hint} <code translate="no">{command?.text}</code>
        </span>
      </p>
      <div className={styles.track}>
        <Track
          past={past}
          locale={locale}
          moment={moment}
          axis={axisOf([past])}
          fork={shown?.saved.from}
          showsFaults={showsFaults}
          slider={{
            label: words.slider,
            text: moment ? describeForScreenReader(past, moment, locale) : words.now,
            describedBy: keysId,
          }}
          onSelect={(one) => {
            setHovered(undefined);
            select(one);
          }}
          onHover={setHovered}
        />
        <span id={keysId} hidden>
          {words.keys}
        </span>
      </div>
      <div className={styles.actions}>
        {([-1, 1] as const).map((direction) => {
          const label = direction < 0 ? words.previous : words.next;
          const target = besideCommand(past, moment, direction);
          return (
            <Button
              key={direction}
              size="small"
              kind="quiet"
              iconOnly
              className={direction > 0 ? styles.wide : undefined}
              aria-label={label}
              title={label}
              aria-disabled={!target}
              onClick={() => target && select(target)}
            >
              <Icon of={direction < 0 ? ChevronLeft : ChevronRight} />
            </Button>
          );
        })}
        <Button
          size="small"
          kind={moment ? "primary" : "quiet"}
          title={words.backToNow}
          aria-disabled={!moment}
          onClick={() => select(undefined)}
        >
          <Icon of={SkipForward} size={14} />{" "}
          <span className={styles.label}>{words.backToNow}</span>
        </Button>
        {canShare && access.disclosure !== "withheld" && <CopyLink {...props} />}
      </div>
      {branches.length > 0 && <RunList {...props} />}
      <VisuallyHidden role="status">
        {moment ? words.past.note : branches.length > 0 && nameOf(shown, locale)}
      </VisuallyHidden>
      <Comparison {...props} />
    </section>
  );
}

function RunList({ runs, view: { branches, shown }, locale }: RunsProps): ReactNode {
  const words = timelineWords[locale];
  return (
    <div className={styles.runs}>
      <div role="group" aria-label={words.runs} className={styles.chips}>
        {[undefined, ...branches].map((branch) => (
          <button
            key={branch?.saved.number ?? 0}
            type="button"
            className={styles.chip}
            aria-pressed={branch === shown}
            onClick={() => runs.show(branch)}
          >
            {branch && <Icon of={GitBranch} size={13} />}
            {nameOf(branch, locale)}{" "}
            {branch && <small>{words.from(clockText(branch.saved.from))}</small>}
          </button>
        ))}
      </div>
      {shown && (
        <Button
          size="small"
          kind="quiet"
          iconOnly
          aria-label={words.remove(nameOf(shown, locale))}
          title={words.remove(nameOf(shown, locale))}
          onClick={({ currentTarget }) => {
            // This button is about to disappear.
            currentTarget.closest("section")?.querySelector("input")?.focus();
            runs.remove(shown);
          }}
        >
          <Icon of={Trash2} />
        </Button>
      )}
      <Button size="small" onClick={() => runs.compare(shown ?? branches.at(-1))}>
        <Icon of={Columns2} size={14} /> {words.compare.open}
      </Button>
    </div>
  );
}
