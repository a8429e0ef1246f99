import { useEffect, useRef, useState } from "react";
import { missionLab, type MissionParts } from "@/lib/contract/mission";
import { answerFor, fill, type Variant } from "@/lib/contract/mission-variant";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { Grade } from "../../missions/attempt";
import { fetchMissionPart, type LinkedMission } from "../mission-data";
import { missionMarkup } from "../mission-markup";
import styles from "./console.module.css";
import type { PanelProps } from "./store";
import { VerificationNote } from "./verification-note";
import { consoleWords } from "./words";

export interface MissionPanelProps extends PanelProps {
  readonly missions: readonly LinkedMission[];
  /** Ids of the missions that the reader has completed. */
  readonly done: readonly string[];
  /** Ids of the labs that the server has verified, missions included. */
  readonly verified: readonly string[];
  readonly copy: (text: string) => Promise<boolean>;
}

/** A part of a mission, once it has been fetched. */
function usePart<P extends keyof MissionParts>(mission: LinkedMission | undefined, part: P) {
  const [loaded, setLoaded] = useState<{ id: string; value: MissionParts[P] }>();
  useEffect(() => {
    if (mission)
      fetchMissionPart(mission, part).then(
        (value) => setLoaded({ id: mission.id, value }),
        // The mission can be played without it.
        () => {},
      );
  }, [mission, part]);
  return loaded?.id === mission?.id ? loaded?.value : undefined;
}

export function MissionPanel({
  store,
  state,
  locale,
  missions,
  done,
  verified,
  copy,
}: MissionPanelProps) {
  const { scene, status, isReplay, variant: mission } = state;
  const words = consoleWords[locale].missions;
  const panel = useRef<HTMLDivElement>(null);
  const [copied, setCopied] = useState("");
  const [problem, setProblem] = useState("");
  const index = missions.findIndex(({ id }) => id === mission?.id);
  const [listed, next] = [missions[index], missions[index + 1]];
  const hints = usePart(listed, "hints");
  const answers = usePart(listed, "answer");
  const answer = mission && answers && answerFor(answers, mission);
  const verdict = status?.grade?.verdict;

  async function start(chosen: LinkedMission | undefined) {
    setCopied("");
    setProblem("");
    // The button that was pressed is about to disappear.
    panel.current?.focus({ preventScroll: true });
    try {
      const mission = chosen && (await fetchMissionPart(chosen, "mission"));
      store.boot({
        nodes: 3,
        seed: mission ? 1 + Math.floor(Math.random() * 999_999) : 1,
        mission,
      });
    } catch (error) {
      setProblem((error as Error).message);
    }
  }

  return (
    <div ref={panel} tabIndex={-1} className={styles.stack}>
      {problem && (
        <Notice tone="fail" role="alert" title={words.unavailable}>
          <p translate="no">{problem}</p>
        </Notice>
      )}
      {mission ? (
        <>
          <div className={styles.row}>
            <h2>
              {index + 1}. {mission.title[locale]}
            </h2>
            <Button size="small" kind="quiet" onClick={() => void start(undefined)}>
              {words.all}
            </Button>
          </div>
          {missionMarkup(mission.story[locale], locale)}
          <Checks mission={mission} grade={status?.grade} locale={locale} />
          {verdict === "passed" && (
            <Notice tone="ok" role="status" title={isReplay ? words.replayed : words.passed} />
          )}
          <VerificationNote store={store} state={state} locale={locale} />
          {verdict === "failed" && <Notice tone="fail" role="alert" title={words.failed} />}
          {verdict === "passed" && answer && missionMarkup(answer.debrief[locale], locale)}
          {fill(hints ?? [], mission.values).map(({ title, body }) => (
            <details key={`${mission.id} ${title.en}`}>
              <summary>{title[locale]}</summary>
              {missionMarkup(body[locale], locale)}
            </details>
          ))}
          <div className={styles.row}>
            {verdict === "passed" && next && (
              <Button size="small" kind="primary" onClick={() => void start(next)}>
                {words.next}
              </Button>
            )}
            <Button size="small" onClick={() => store.boot(scene)}>
              {words.again}
            </Button>
            <Button
              size="small"
              disabled={!answer}
              onClick={() => store.boot(scene, answer?.solution)}
            >
              {words.solve}
            </Button>
            <Button size="small" onClick={() => void start(listed)}>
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
          </div>
        </>
      ) : (
        <>
          <ol className={styles.missions}>
            {missions.map(({ id, title }, i) => (
              <li key={id}>
                <button type="button" onClick={() => void start(missions[i])}>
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
}: Pick<PanelProps, "locale"> & { readonly mission: Variant; readonly grade: Grade | undefined }) {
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
