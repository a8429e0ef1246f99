"use client";
import { Progress as Base } from "@base-ui/react/progress";
import { useTranslations } from "next-intl";
import styles from "./results.module.css";

/** How many of the tests pass, as words and as a bar. `goal` says which tests are counted, in a lab where that changes. */
export function Progress({
  passed,
  total,
  goal,
}: {
  readonly passed: number;
  readonly total: number;
  readonly goal?: string | undefined;
}) {
  const t = useTranslations("workspace.results");
  return (
    <Base.Root
      value={passed}
      max={total}
      className={styles.progress}
      getAriaValueText={() => t("progress", { passed, total })}
    >
      <Base.Label className={styles.progressLabel}>
        {goal && <span className={styles.goal}>{goal} </span>}
        {t("progress", { passed, total })}
      </Base.Label>
      <Base.Track className={styles.progressTrack}>
        <Base.Indicator className={styles.progressBar} />
      </Base.Track>
    </Base.Root>
  );
}
