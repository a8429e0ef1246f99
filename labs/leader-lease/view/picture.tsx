import type { Locale } from "@/lib/i18n/locales";
import type { Moment, PictureProps } from "@/lib/ui/trace-viewer/lens";
import { defaultTimes } from "../starter/config";
import { candidatesOf, holderOf, type ShownCandidate } from "./state";
import { leaseWords } from "./words";
import styles from "./picture.module.css";

/** What the time line shows, in ms before and after the moment. */
const past = 6_000;
const future = 16_000;
/** From its last renewal on, a leader waits once and then tries until its deadline. */
const longestReign = defaultTimes.retryPeriod + defaultTimes.renewDeadline;

/** Each candidate's view of the lease on one time line: until when the leader goes on, and from when on the others may take over. */
export function Picture({ moment, locale }: PictureProps) {
  const words = leaseWords[locale];
  const candidates = candidatesOf(moment.states);
  if (candidates.length === 0) return null;
  const leaders = candidates.filter((each) => each.acting && !moment.down.has(each.name));
  const heading =
    leaders.length > 1
      ? words.two(leaders.map(({ name }) => name))
      : describeLease(holderOf(moment.states), locale);
  return (
    <div className={styles.election}>
      {heading && (
        <p className={styles.lease} data-wrong={leaders.length > 1}>
          {heading}
        </p>
      )}
      <ul className={styles.candidates}>
        {candidates.map((candidate) => (
          <Row key={candidate.name} candidate={candidate} moment={moment} locale={locale} />
        ))}
      </ul>
    </div>
  );
}

function describeLease(holder: string | null | undefined, locale: Locale): string | undefined {
  const words = leaseWords[locale];
  if (holder === undefined) return undefined;
  if (holder === null) return words.none;
  return holder === "" ? words.free : words.held(holder);
}

interface RowProps {
  readonly candidate: ShownCandidate;
  readonly moment: Moment;
  readonly locale: Locale;
}

function Row({ candidate, moment, locale }: RowProps) {
  const words = leaseWords[locale];
  const { name, acting, lease, rate } = candidate;
  const down = moment.down.has(name);
  const role = down
    ? words.down
    : moment.paused.has(name)
      ? words.frozen
      : acting
        ? words.leads
        : words.waits;
  // What a leader sees of somebody else's lease says nothing of its own time.
  const lost = acting && lease !== undefined && lease.holder !== name;
  const end = lease && (acting ? lease.seen + longestReign / rate : lease.expires);
  return (
    <li data-role={down ? "down" : acting ? "leads" : "waits"}>
      <strong>{name}</strong>
      <span className={styles.role}>{role}</span>
      <span className={styles.track} aria-hidden>
        {lease && end !== undefined && !down && !lost && (
          <span className={styles.bar} style={spanOf(lease.seen, end, moment.time)} />
        )}
        <span className={styles.now} style={{ insetInlineStart: share(0) }} />
      </span>
      <span className={styles.note}>
        {down ? "" : lost ? words.lost : noteOf(candidate, end, moment.time, locale)}
        <small>{words.clock(Math.round(candidate.ahead / 60_000), rate)}</small>
      </span>
    </li>
  );
}

function noteOf(
  { acting, lease }: ShownCandidate,
  end: number | undefined,
  now: number,
  locale: Locale,
): string {
  const words = leaseWords[locale];
  if (lease === undefined || end === undefined) return acting ? "" : words.unseen;
  // Rounding up keeps a lease that has not expired from showing 0.0 s.
  const left = (Math.ceil(Math.max(0, end - now) / 100) / 10).toFixed(1);
  if (acting) return words.stopsIn(left);
  return end > now && lease.holder !== "" ? words.takesIn(left) : words.mayTake;
}

/** Where a moment lies on the time line, as a share of its width; `offset` in ms from now. */
const share = (offset: number): string =>
  `${(100 * (Math.min(future, Math.max(-past, offset)) + past)) / (past + future)}%`;

const spanOf = (from: number, to: number, now: number) => ({
  insetInlineStart: share(from - now),
  insetInlineEnd: `calc(100% - ${share(to - now)})`,
});
