import { useEffect, useState } from "react";
import type { Mission } from "@/lib/contract/mission";
import { variantOf, type Variant } from "@/lib/contract/mission-variant";
import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { Input, Recording } from "@/lib/contract/recording";
import { getBehaviorVersion } from "@/cluster/basics/old-behaviors";
import type { Effect } from "@/cluster/session/worker/effects";
import type { Grade } from "../../missions/attempt";
import { disclosureOf } from "@/cluster/tools/why/disclosure";
import { compileParts } from "../attempts/compile-parts";
import { clockText } from "@/cluster/session/timeline/clock-text";
import type { Sandbox } from "../store/services";
import { diagnosisWords } from "../mission-page/diagnosis/words";
import { missionMarkup } from "../common/mission-markup";
import type { SourceServices } from "../source/services";
import { StudentRun } from "../replay/student-run";
import styles from "./assigned.module.css";
import { ReplayWhy } from "./replay-why";
import { assignedWords } from "./words";

export interface ReplayProps {
  readonly locale: Locale;
  readonly mission: Mission;
  /** As JSON text. It comes from a student's browser, so it runs only in the sandbox. */
  readonly recording: string;
  readonly sources: SourceFiles;
  /** The number of inputs that reached the server by the due date. The rest were late. */
  readonly inputsInTime: number;
  /** The server's replay did not complete the mission. */
  readonly isRefuted: boolean;
}

interface Services {
  readonly openSandbox: () => Sandbox;
  readonly source: SourceServices;
}

interface Step extends Effect {
  readonly at: number;
  readonly label: string;
  readonly isCommand: boolean;
  /** The text that the student wrote, by file name. */
  readonly files: readonly (readonly [name: string, text: string])[];
  readonly isLate: boolean;
}

function describeInput(
  input: Input,
  { mission, sources, locale }: Pick<ReplayProps, "mission" | "sources" | "locale">,
): Pick<Step, "label" | "files"> {
  const words = assignedWords[locale].replay;
  switch (input.type) {
    case "run":
      return { label: input.lines.join("\n"), files: [] };
    case "aside":
      return { label: String(input.line), files: [] };
    case "interrupt":
      return { label: words.interrupt, files: [] };
    case "save": {
      const names = Object.keys(input.files).join(", ");
      return { label: names && words.saved(names), files: Object.entries(input.files) };
    }
    case "edit":
      return input.text === undefined
        ? { label: words.cancelled, files: [] }
        : { label: words.edited, files: [["", input.text]] };
    case "switch": {
      const { own } = input.lineup;
      const files = Object.entries(sources).filter(([path]) => own.includes(path.split("/")[0]!));
      return { label: words.deployed(own.join(", ")), files };
    }
    case "diagnose": {
      const label = mission.possibleCauses?.find(({ id }) => id === input.cause)?.label[locale];
      const files = input.line ? [["", String(input.line)] as const] : [];
      return {
        label: words.diagnosed(label ?? (String(input.cause) || diagnosisWords[locale].unknown)),
        files,
      };
    }
    default:
      return { label: "", files: [] };
  }
}

async function loadEffects(props: ReplayProps, sandbox: Sandbox, source: SourceServices) {
  const { mission, sources, inputsInTime } = props;
  const recording = JSON.parse(props.recording) as Recording;
  const compiled = await compileParts(sources, source);
  const { own } = compiled;
  const bootConfig = { seed: recording.seed, nodes: mission.cluster.nodes, mission };
  await sandbox.call({
    type: "boot",
    bootConfig,
    own,
    lineup: recording.lineup,
    locale: recording.locale,
    behaviorVersion: getBehaviorVersion(recording),
  });
  const answer = await sandbox.call({ type: "effects", recording });
  if (typeof answer === "string") throw new Error(answer);
  if (!answer.effects) throw new Error(answer.error);
  // The solution is disclosed only after the replay, so that the list never suggests that the student saw an answer.
  const disclosure = disclosureOf({ mission, isInstructor: true });
  await sandbox.call({ type: "disclose", disclosure });
  const steps: Step[] = [];
  for (const [index, effect] of answer.effects.entries()) {
    const input = recording.inputs[index]!;
    const step = {
      ...effect,
      ...describeInput(input, props),
      at: input.at,
      isCommand: input.type === "run" || input.type === "aside",
      isLate: index >= inputsInTime,
    };
    // The page also records saves that change nothing. Output that follows one belongs to the step before it.
    const previousStep = step.label ? undefined : steps.pop();
    if (previousStep) {
      steps.push({
        ...previousStep,
        ...effect,
        output: [...previousStep.output, ...effect.output],
      });
    } else if (step.label) {
      steps.push(step);
    }
  }
  return {
    sandbox,
    steps,
    recording,
    compiled,
    variant: variantOf(mission, recording.seed),
    isOutdated:
      recording.missionVersion !== mission.version || recording.kitVersion !== answer.kitVersion,
  };
}

/** Runs a student's attempt again in this browser, and lists each input with what it led to. */
export function Replay({ services, ...props }: ReplayProps & { readonly services: Services }) {
  const { locale, isRefuted } = props;
  const words = assignedWords[locale].replay;
  // A refresh of the page passes equal props as new objects, which must not run it again.
  const [attempt] = useState(props);
  const [result, setResult] = useState<Awaited<ReturnType<typeof loadEffects>> | Error>();
  const [showsAll, setShowsAll] = useState(false);

  useEffect(() => {
    const sandbox = services.openSandbox();
    let isCurrent = true;
    void loadEffects(attempt, sandbox, services.source)
      .catch((error: Error) => error)
      .then((outcome) => {
        if (outcome instanceof Error) sandbox.close();
        if (isCurrent) setResult(outcome);
      });
    return () => {
      isCurrent = false;
      sandbox.close();
    };
  }, [attempt, services]);

  if (!result) {
    return (
      <p role="status">
        <StatusMark status="running">{words.running}</StatusMark>
      </p>
    );
  }
  if (result instanceof Error) {
    return (
      <Notice tone="fail" role="alert" title={words.failed}>
        <code translate="no">{result.message}</code>
      </Notice>
    );
  }
  const { steps, variant, isOutdated, recording, compiled } = result;

  return (
    <section className={styles.replay} aria-label={words.title}>
      {isOutdated && <Notice tone="info">{words.outdated}</Notice>}
      {isRefuted && steps.at(-1)?.grade?.verdict === "passed" && (
        <Notice tone="warn">{words.disagrees}</Notice>
      )}
      <details className={styles.story}>
        <summary>{words.story}</summary>
        {missionMarkup(variant.story[locale], locale)}
      </details>
      <div className={styles.row}>
        <p className={styles.note}>{steps.length > 0 ? words.note : words.empty}</p>
        {steps.length > 0 && (
          <StudentRun
            {...services}
            locale={locale}
            recording={recording}
            compiled={compiled}
            mission={attempt.mission}
          />
        )}
        {steps.length > 0 && (
          <Button size="small" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? words.hideAll : words.showAll}
          </Button>
        )}
      </div>
      <ol className={styles.steps} key={String(showsAll)}>
        {steps.map((step, index) => (
          <li key={index}>
            <details open={showsAll}>
              <summary>
                <span className={styles.time}>{clockText(step.at)}</span>
                {step.isCommand ? (
                  <code translate="no">{step.label}</code>
                ) : (
                  <span>{step.label}</span>
                )}
                {step.isLate && <StatusMark status="warning">{words.late}</StatusMark>}
                <Progress
                  before={steps[index - 1]?.grade}
                  after={step.grade}
                  variant={variant}
                  locale={locale}
                />
              </summary>
              <StepOutput step={step} locale={locale} />
            </details>
          </li>
        ))}
      </ol>
      <ReplayWhy
        sandbox={result.sandbox}
        code={{ files: compiled.files, bugs: variant.bugs }}
        locale={locale}
      />
    </section>
  );
}

function StepOutput({ step, locale }: { readonly step: Step; readonly locale: Locale }) {
  const words = assignedWords[locale].replay;
  const { files, output, isClipped } = step;
  return (
    <>
      {files.map(([name, text]) => (
        <pre key={name} translate="no">
          {name ? `# ${name}\n${text}` : String(text)}
        </pre>
      ))}
      {output.length > 0 && (
        <pre translate="no">
          {output.map(({ kind, text }, index) => (
            <span key={index} data-kind={kind}>
              {kind === "command" ? `$ ${text}` : text}
            </span>
          ))}
        </pre>
      )}
      {files.length + output.length === 0 && <p className={styles.note}>{words.noOutput}</p>}
      {isClipped && <p className={styles.note}>{words.clipped}</p>}
    </>
  );
}

interface ProgressProps {
  readonly before: Grade | undefined;
  readonly after: Grade | undefined;
  readonly variant: Variant;
  readonly locale: Locale;
}

/** Shown only for a step after which the grade has changed. */
function Progress({ before, after, variant, locale }: ProgressProps) {
  const words = assignedWords[locale].replay;
  const { verdict = "open", reached = 0 } = before ?? {};
  if (!after || (after.verdict === verdict && after.reached === reached)) return null;
  if (after.verdict === "passed") return <StatusMark status="passed">{words.passed}</StatusMark>;
  const rule = variant.rules[after.broken ?? -1];
  if (rule) return <StatusMark status="failed">{words.broken(rule.text[locale])}</StatusMark>;
  return <StatusMark status="open">{words.goals(after.reached, variant.goals.length)}</StatusMark>;
}
