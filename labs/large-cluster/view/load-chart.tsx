import type { Locale } from "@/lib/i18n/locales";
import { loadWords } from "./words";
import styles from "./load.module.css";

interface LoadChartProps {
  readonly accepted: readonly number[];
  readonly failed: readonly number[];
  readonly downFor: number;
  readonly locale: Locale;
}

/** One bar a second: accepted requests above the axis, failed ones below it. */
export function LoadChart({ accepted, failed, downFor, locale }: LoadChartProps) {
  const words = loadWords[locale];
  const seconds = Math.ceil(Math.max(accepted.length, 1) / 30) * 30;
  const top = Math.max(2_000, ...accepted);
  const bottom = Math.max(1_000, ...failed);
  const peak = Math.max(0, ...accepted.map((count, i) => count + (failed[i] ?? 0)));
  const bars = (counts: readonly number[], sign: number) =>
    counts.map((count, i) => (count > 0 ? `M${i} 0h1v${sign * count}h-1z` : "")).join("");
  return (
    <div className={styles.chart}>
      <p className={styles.legend}>
        <strong>{words.perSecond}</strong>
        <span data-kind="accepted">↑ {words.accepted}</span>
        <span data-kind="failed">↓ {words.failed}</span>
        {downFor > 0 && <span data-kind="down">{words.down}</span>}
      </p>
      <div
        className={styles.scale}
        style={{ gridTemplateRows: `${top}fr 0 ${bottom}fr` }}
        aria-hidden
      >
        <span>{words.count(top)}</span>
        <span>0</span>
        <span>{words.count(bottom)}</span>
      </div>
      <svg
        viewBox={`0 ${-top} ${seconds} ${top + bottom}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={words.chart(words.count(peak), seconds)}
      >
        <rect data-kind="down" y={-top} width={downFor} height={top + bottom} />
        <path data-kind="accepted" d={bars(accepted, -1)} />
        <path data-kind="failed" d={bars(failed, 1)} />
        <line x2={seconds} vectorEffect="non-scaling-stroke" />
      </svg>
      <div className={styles.times} aria-hidden>
        {[0, 1, 2, 3].map((third) => (
          <span key={third}>{(seconds * third) / 3} s</span>
        ))}
      </div>
    </div>
  );
}
