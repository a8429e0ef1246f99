import { useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { PodGroup } from "../../live/snapshot";
import {
  axisOf,
  commandMarks,
  forkOf,
  type Axis,
  type CommandMark,
} from "@/cluster/session/timeline/marks";
import { summarizeRunAt } from "@/cluster/session/timeline/run-summary";
import { momentAt, type Moment, type TimelineHistory } from "@/cluster/session/timeline/history";
import { clockText } from "@/cluster/session/timeline/clock-text";
import shared from "../common/console.module.css";
import { podIcons } from "../common/pod-icons";
import type { ConsoleStore } from "../store/store";
import { consoleWords } from "../common/words";
import type { Branch } from "./branches";
import styles from "./comparison.module.css";
import { nameOf, describeForScreenReader } from "./describe";
import { hasCaughtUp } from "./run-copy";
import { Track } from "./track";
import type { RunsProps } from "./use-runs";
import { timelineWords } from "./words";

/** The original and a branch, side by side at the same time on the cluster's clock. */
export function Comparison({ runs, view: { compared, branches }, locale }: RunsProps): ReactNode {
  const words = timelineWords[locale].compare;
  /** Without a time, each run is at its end. */
  const [cursor, setCursor] = useState<
    Pick<Moment, "at"> & { readonly moment?: Moment | undefined }
  >();
  const copy = compared?.copy;
  const originalPast = runs.original.state().past;
  const branchPast = copy?.state().past;
  const fork =
    (compared &&
      originalPast.recording &&
      forkOf(originalPast.recording, compared.saved.recording, compared.saved.from)) ??
    0;

  function renderSide(
    branch: Branch | undefined,
    store: ConsoleStore,
    opposite: TimelineHistory,
  ): ReactNode {
    const { past } = store.state();
    const end = past.moments.at(-1);

    const isCursorOnThisSide = cursor?.moment !== undefined && past.moments.includes(cursor.moment);
    const selected = cursor && (isCursorOnThisSide ? cursor.moment : momentAt(past, cursor.at));
    const msBehind = (opposite.moments.at(-1)?.at ?? 0) - (end?.at ?? 0);
    const canCatchUp =
      branch &&
      hasCaughtUp(store) &&
      msBehind > 1_000 &&
      (end?.grade?.verdict ?? "open") === "open";

    return (
      <Side
        store={store}
        opposite={opposite}
        fork={fork}
        locale={locale}
        selected={selected}
        name={nameOf(branch, locale)}
        axis={axisOf([past, opposite], 60)}
        onSelect={(moment, at = moment?.at) =>
          setCursor(at === undefined ? undefined : { at: moment?.at ?? at, moment })
        }
      >
        {canCatchUp && (
          <Button
            size="small"
            busy={store.state().status?.isUrgent}
            onClick={() => store.send({ type: "skip", ms: msBehind })}
          >
            {words.catchUp(clockText(opposite.moments.at(-1)!.at))}
          </Button>
        )}
        <Button
          size="small"
          kind="quiet"
          onClick={() => {
            setCursor(undefined);
            runs.show(branch);
          }}
        >
          {words.show}
        </Button>
      </Side>
    );
  }

  return (
    <Dialog
      wide
      title={words.title}
      description={words.description(clockText(fork))}
      closeLabel={words.close}
      open={copy !== undefined}
      onOpenChange={() => {
        setCursor(undefined);
        runs.compare(undefined);
      }}
    >
      {branches.length > 1 && (
        <select
          className={`${shared.select} ${styles.choice}`}
          aria-label={words.other}
          value={compared ? branches.indexOf(compared) : 0}
          onChange={({ target }) => runs.compare(branches[Number(target.value)])}
        >
          {branches.map((branch, i) => (
            <option key={branch.saved.number} value={i}>
              {nameOf(branch, locale)}
            </option>
          ))}
        </select>
      )}
      {copy && branchPast && (
        <div className={styles.sides}>
          {renderSide(undefined, runs.original, branchPast)}
          {renderSide(compared, copy, originalPast)}
        </div>
      )}
    </Dialog>
  );
}

interface SideProps {
  readonly name: string;
  readonly store: ConsoleStore;
  readonly opposite: TimelineHistory;
  readonly axis: Axis;
  readonly fork: number;
  readonly locale: Locale;
  readonly selected: Moment | undefined;
  readonly onSelect: (moment: Moment | undefined, at?: number) => void;
  /** Buttons. */
  readonly children: ReactNode;
}

function Side({
  name,
  store,
  opposite,
  axis,
  fork,
  locale,
  selected,
  onSelect,
  children,
}: SideProps): ReactNode {
  const { compare: words, replaying, notReplayed, deployment } = timelineWords[locale];
  const { past, variant, failure } = store.state();
  const moment = selected ?? past.moments.at(-1);
  const oppositeCommands = commandMarks(opposite);
  const isShared = ({ at, text }: CommandMark): boolean =>
    oppositeCommands.some((one) => one.at === at && one.text === text);
  const commands = commandMarks(past).filter(({ at }) => at >= fork);
  const verdict = moment?.grade?.verdict;

  return (
    <section className={styles.side} aria-label={name}>
      <div className={styles.head}>
        <h3>{name}</h3>
        {moment && (
          <span>
            {(moment === past.moments.at(-1) ? words.endsAt : words.at)(clockText(moment.at))}
          </span>
        )}
        <span role="status">
          {failure ? (
            <StatusMark status="error">{notReplayed}</StatusMark>
          ) : !hasCaughtUp(store) ? (
            <StatusMark status="running">{replaying}</StatusMark>
          ) : (
            verdict && (
              <StatusMark pill status={verdict}>
                {words.verdicts[verdict]}
              </StatusMark>
            )
          )}
        </span>
      </div>
      <Track
        past={past}
        axis={axis}
        locale={locale}
        fork={fork}
        onSelect={onSelect}
        moment={selected}
        showsFaults
        slider={{
          label: `${name}: ${words.slider}`,
          text: moment ? describeForScreenReader(past, moment, locale) : "",
        }}
      />
      <dl className={styles.figures}>
        {moment &&
          figuresAt(moment, variant?.goals.length, locale).map(([label, value]) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
      </dl>
      <div>
        <h4>{words.commands}</h4>
        {commands.length === 0 && <p className={styles.none}>{words.noCommands}</p>}
        <ol className={styles.commands}>
          {commands.map((mark) => (
            <li key={mark.input} data-differs={!isShared(mark)}>
              <span>{clockText(mark.at)}</span>
              <code translate="no">{mark.text ?? deployment}</code>
              {!isShared(mark) && <VisuallyHidden>{words.onlyHere}</VisuallyHidden>}
            </li>
          ))}
        </ol>
      </div>
      <div>
        <h4>{words.cluster}</h4>
        {moment && <Nodes moment={moment} locale={locale} />}
      </div>
      <div className={styles.buttons}>{children}</div>
    </section>
  );
}

function figuresAt(
  moment: Moment,
  goals: number | undefined,
  locale: Locale,
): [label: string, value: string][] {
  const words = timelineWords[locale].compare;
  const { traffic, pods, grade } = moment;
  const { failures, recoveredAfter, objections } = summarizeRunAt(moment);
  const figures: ([string, string] | false | undefined)[] = [
    traffic && [words.failures[traffic.measure], String(failures)],
    [words.readyPods, `${pods.good}/${pods.good + pods.bad}`],
    recoveredAfter !== undefined
      ? [words.recovery, clockText(recoveredAfter)]
      : grade && [words.goals, `${grade.reached}/${goals}`],
    objections > 0 && [words.objections, String(objections)],
  ];
  return figures.filter((one) => Array.isArray(one));
}

function Nodes({
  moment: { snapshot },
  locale,
}: {
  readonly moment: Moment;
  readonly locale: Locale;
}): ReactNode {
  const { drawing, faults } = consoleWords[locale];
  const row = (name: string, status: string, { pods, count }: PodGroup): ReactNode => (
    <li key={name}>
      <span>
        {name} {status !== "Ready" && <b>{status}</b>}
      </span>
      <div>
        {pods.map(({ name, state, status }, i) => (
          <span key={i} data-state={state}>
            <Icon of={podIcons[state]} size={12} /> {name}{" "}
            {state === "ready" ? <VisuallyHidden>{status}</VisuallyHidden> : status}
          </span>
        ))}
        {count > pods.length && `+${count - pods.length}`}
      </div>
    </li>
  );
  return (
    <ul className={styles.nodes} translate="no">
      {snapshot.nodes.map((node) => row(node.name, node.status, node))}
      {snapshot.unscheduled.count > 0 && row(drawing.unscheduled, "", snapshot.unscheduled)}
      {snapshot.faults.map(({ kind, target }) =>
        row(`${target} `, faults.states[kind], { pods: [], count: 0 }),
      )}
    </ul>
  );
}
