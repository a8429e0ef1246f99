"use client";
import {
  Ban,
  Braces,
  CircleStop,
  CloudUpload,
  Cpu,
  FileWarning,
  Gauge,
  type IconNode,
  Play,
  Timer,
  Wrench,
} from "lucide";
import { causeOf } from "@/lib/contract/language-hint";
import type { Stop } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import { stopMessage } from "@/lib/i18n/stop-message";
import { Button } from "../../primitives/button";
import { FailureMessage } from "../../primitives/failure-message";
import { Icon } from "../../primitives/icon";
import { useWorkspace } from "../context";
import { type StopKind, stopKind } from "../stop-kind";
import { StoppedTest } from "../values/stopped-test";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { fillNodes, useGradingWords, useLocale, useWords } from "../words";
import { LanguageHints } from "./language-hints";
import { Place } from "./place";
import styles from "./results.module.css";
import detailStyles from "./details.module.css";

const looks: Record<StopKind, { icon: IconNode; tone: string }> = {
  compile: { icon: Braces, tone: "fail" },
  run: { icon: FileWarning, tone: "fail" },
  time: { icon: Timer, tone: "warn" },
  limit: { icon: Gauge, tone: "warn" },
  ours: { icon: Wrench, tone: "info" },
  busy: { icon: Cpu, tone: "info" },
  stopped: { icon: CircleStop, tone: "plain" },
};

/** Why a run ended before its tests did. Each family of reasons has a mark, a word and a colour of its own. */
export function StopNotice({
  stop,
  seed,
  engine,
  hasFinishedStages,
}: {
  readonly stop: Stop;
  readonly seed: number;
  readonly engine: string;
  readonly hasFinishedStages: boolean;
}) {
  const t = useWords().results;
  const words = useGradingWords().stop;
  const { lab, say, run, submit, canSubmit } = useWorkspace();
  const submission = useWords().submit;
  const locale = useLocale();
  const running = lab.tests.find((test) => test.id === stop.test);
  const kind = stopKind(stop.code);
  const { icon, tone } = looks[kind];
  const cause = causeOf(stop);
  const message = !cause && stopMessage(stop, locale);

  return (
    <div className={styles.stop} data-tone={tone} data-kind={kind}>
      <p className={styles.stopKind}>
        <Icon of={icon} size={16} /> {t.kind[kind]}
      </p>
      <h3>{words[stop.code].title}</h3>
      {message && (
        <Scrollable label={words[stop.code].title} className={detailStyles.message}>
          {message}
        </Scrollable>
      )}
      {stop.at && !cause && <Place at={stop.at} />}
      <LanguageHints habits={stop.habits} />
      {running && <p>{fill(t.during, { title: say(running.title) })}</p>}
      <p>
        <FailureMessage text={words[stop.code].help} />
      </p>
      {hasFinishedStages && (kind === "compile" || kind === "run") && <p>{t.nothingLost}</p>}
      <StoppedTest stop={stop} />
      {(kind === "busy" || kind === "ours") && (
        <p className={styles.stopActions}>
          <Button size="small" kind="primary" onClick={() => run.start(seed)}>
            <Icon of={Play} /> {t.again}
          </Button>
          {canSubmit && (
            <Button size="small" onClick={submit}>
              <Icon of={CloudUpload} /> {submission.submit}
            </Button>
          )}
        </p>
      )}
      {kind === "ours" && (
        <p className={styles.quiet}>
          <Icon of={Ban} size={12} />{" "}
          {fillNodes(t.tellUs, {
            what: <code translate="no">{`${stop.code} · ${engine} · ${seed}`}</code>,
          })}
        </p>
      )}
    </div>
  );
}
