import { useRef, useState } from "react";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { Grade, Mission } from "../../missions/mission";
import { missionsFor } from "../../missions/missions";
import { missionLab } from "../../missions/verification";
import styles from "./console.module.css";
import type { PanelProps } from "./store";
import { VerificationNote } from "./verification-note";
import { consoleWords } from "./words";

export interface MissionPanelProps extends PanelProps {
  /** Ids of the missions that the reader has completed. */
  readonly done: readonly string[];
  /** Ids of the labs that the server has verified, missions included. */
  readonly verified: readonly string[];
  readonly copy: (text: string) => Promise<boolean>;
}

const seedFor = (mission: string | undefined) =>
  mission === "on-call" ? 1 + Math.floor(Math.random() * 999_999) : 1;

export function MissionPanel({ store, state, locale, done, verified, copy }: MissionPanelProps) {
  const { scene, status, isReplay } = state;
  const words = consoleWords[locale].missions;
  const panel = useRef<HTMLDivElement>(null);
  const [copied, setCopied] = useState("");
  const missions = missionsFor(scene.seed);
  const index = missions.findIndex(({ id }) => id === scene.mission);
  const [mission, next] = [missions[index], missions[index + 1]];
  const verdict = status?.grade?.verdict;

  function start(id: string | undefined) {
    store.boot({ nodes: 3, seed: seedFor(id), mission: id });
    setCopied("");
    // The button that was pressed is about to disappear.
    panel.current?.focus({ preventScroll: true });
  }

  return (
    <div ref={panel} tabIndex={-1} className={styles.stack}>
      {mission ? (
        <>
          <div className={styles.row}>
            <h2>
              {index + 1}. {mission.title[locale]}
            </h2>
            <Button size="small" kind="quiet" onClick={() => start(undefined)}>
              {words.all}
            </Button>
          </div>
          <p>{inlineMarkup(mission.story[locale])}</p>
          <Checks mission={mission} grade={status?.grade} locale={locale} />
          {verdict === "passed" && (
            <Notice tone="ok" role="status" title={isReplay ? words.replayed : words.passed} />
          )}
          <VerificationNote store={store} state={state} locale={locale} />
          {verdict === "failed" && <Notice tone="fail" role="alert" title={words.failed} />}
          <details key={mission.id}>
            <summary>{words.hint}</summary>
            <p>{inlineMarkup(mission.hint[locale])}</p>
          </details>
          <div className={styles.row}>
            {verdict === "passed" && next && (
              <Button size="small" kind="primary" onClick={() => start(next.id)}>
                {words.next}
              </Button>
            )}
            <Button size="small" onClick={() => store.boot(scene)}>
              {words.again}
            </Button>
            <Button size="small" onClick={() => store.boot(scene, mission.solution)}>
              {words.solve}
            </Button>
            {!next && (
              <>
                <Button size="small" onClick={() => start(mission.id)}>
                  {words.reroll}
                </Button>
                <Button
                  size="small"
                  onClick={() =>
                    void copy(location.href).then((ok) =>
                      setCopied(ok ? words.copied : words.notCopied),
                    )
                  }
                >
                  {words.share}
                </Button>
                <span role="status" className={styles.note}>
                  {copied || words.seed(scene.seed)}
                </span>
              </>
            )}
          </div>
        </>
      ) : (
        <>
          <ol className={styles.missions}>
            {missions.map(({ id, title }, i) => (
              <li key={id}>
                <button type="button" onClick={() => start(id)}>
                  {i + 1}. {title[locale]}{" "}
                  {verified.includes(missionLab(id)) ? (
                    <StatusMark status="verified">{words.verified}</StatusMark>
                  ) : (
                    done.includes(id) && <StatusMark status="passed">{words.done}</StatusMark>
                  )}
                </button>
              </li>
            ))}
          </ol>
          <p className={styles.note}>{words.note}</p>
        </>
      )}
    </div>
  );
}

function Checks({
  mission,
  grade,
  locale,
}: Pick<PanelProps, "locale"> & { readonly mission: Mission; readonly grade: Grade | undefined }) {
  const words = consoleWords[locale].missions;
  const { reached = 0, broken } = grade ?? {};
  return (
    <ul className={styles.checks} aria-live="polite">
      {mission.goals.map(({ text }, i) => (
        <li key={text.en} aria-atomic>
          <StatusMark status={i < reached ? "passed" : i === reached ? "open" : "planned"}>
            {i < reached ? words.done : words.open}
          </StatusMark>
          <span>{inlineMarkup(text[locale])}</span>
        </li>
      ))}
      {mission.rules.map(({ text }, i) => (
        <li key={text.en} aria-atomic>
          <StatusMark status={i === broken ? "failed" : "warning"}>
            {i === broken ? words.broken : words.holds}
          </StatusMark>
          <span>{inlineMarkup(text[locale])}</span>
        </li>
      ))}
    </ul>
  );
}
