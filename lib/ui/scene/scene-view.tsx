import { ChevronLeft, ChevronRight, Pause, Play, RotateCcw, type IconNode } from "lucide";
import { useId, type ReactNode } from "react";
import type { Frame, SceneScript } from "@/lib/contract/scene-script";
import { inlineMarkup } from "../mdx/inline-markup";
import { OutsideReaderView } from "../mdx/reader-view";
import { Icon } from "../primitives/icon";
import { textWidth } from "./picture";
import styles from "./scene.module.css";

export type SceneStrings = Readonly<
  Record<"play" | "pause" | "replay" | "back" | "next" | "steps", string>
>;

/** Where the player is. */
export interface Position {
  /** The index of each control's option. */
  readonly chosen: readonly number[];
  readonly step: number;
  readonly playing: boolean;
  /** The run has not played yet, and shows how it ends. */
  readonly isPreview?: boolean;
}

export interface SceneViewProps {
  readonly script: SceneScript;
  readonly strings: SceneStrings;
  readonly position: Position;
  /** Absent on the server, which renders the buttons only so that the page does not jump when the player loads. */
  readonly onChange?: (position: Position) => void;
  /** The scene moves only one step at a time, so it has no Play button. */
  readonly waits?: boolean;
  /** The picture. */
  readonly children: ReactNode;
}

/** Where a run begins. A repair skips the steps that the failure above it has shown. */
export function startOf(
  script: SceneScript,
  chosen: readonly number[] = script.controls.map(() => 0),
): Position {
  return { chosen, step: runOf(script, chosen)?.start ?? 0, playing: false };
}

/** A run that has not played shows its last frame, because its first is mostly empty boxes. */
export function previewOf(script: SceneScript, chosen = startOf(script).chosen): Position {
  const { length } = framesAt(script, { chosen });
  return { chosen, step: length - 1, playing: false, isPreview: true };
}

export function framesAt(
  script: SceneScript,
  { chosen }: Pick<Position, "chosen">,
): readonly Frame[] {
  return runOf(script, chosen)?.frames ?? [];
}

function runOf(
  { runs }: SceneScript,
  chosen: readonly number[],
): SceneScript["runs"][number] | undefined {
  return runs.find((run) => run.chosen.join() === chosen.join());
}

/** A scene's picture, with the step's caption, the buttons and the controls below it. */
export function SceneView({
  script,
  strings,
  position,
  onChange,
  waits,
  children,
}: SceneViewProps) {
  const id = useId();
  const { chosen, step, playing, isPreview } = position;

  const frames = framesAt(script, position);
  const { say = "", time } = frames[step] ?? {};
  const firstStep = startOf(script, chosen).step;
  const atEnd = step === frames.length - 1;
  const hasEnded = atEnd && !isPreview;
  const longest = script.runs
    .flatMap((run) => run.frames.map((frame) => frame.say))
    .sort((a, b) => textWidth(b) - textWidth(a))
    .slice(0, 3);
  const change = (to: Partial<Position>) =>
    onChange && (() => onChange({ chosen, step, playing, ...to }));

  const stepButton = (label: string, icon: IconNode, to: number) => (
    <button
      type="button"
      className={styles.step}
      aria-label={label}
      title={label}
      aria-disabled={!frames[to]}
      onClick={frames[to] && change({ step: to, playing: false })}
    >
      <Icon of={icon} size={18} />
    </button>
  );

  return (
    <>
      <OutsideReaderView translate="no" className="notranslate">
        {children}
      </OutsideReaderView>
      <OutsideReaderView className={styles.say}>
        <p aria-live={playing ? "off" : "polite"} data-say>
          {inlineMarkup(say)}
        </p>
        {longest.map((text, index) => (
          <p key={index} className={styles.room}>
            {inlineMarkup(text)}
          </p>
        ))}
      </OutsideReaderView>
      <OutsideReaderView className={styles.bar} inert={!onChange}>
        <div className={styles.transport}>
          {!waits && (
            <button
              type="button"
              className={styles.play}
              aria-label={playing ? strings.pause : hasEnded ? strings.replay : strings.play}
              onClick={change(
                playing
                  ? { playing: false }
                  : { playing: true, step: atEnd ? firstStep : step + 1 },
              )}
            >
              <Icon of={playing ? Pause : hasEnded ? RotateCcw : Play} size={16} />
            </button>
          )}
          {stepButton(strings.back, ChevronLeft, step - 1)}
          {stepButton(strings.next, ChevronRight, isPreview ? firstStep : step + 1)}
          <span className={styles.progress} aria-hidden>
            {frames.map((_, index) => (
              <span key={index} data-reached={index <= step} />
            ))}
          </span>
          <span className={styles.count}>
            {time !== undefined && <span className={styles.time}>t = {clockTime(time)}</span>}
            <span>
              {step + 1}/{frames.length}
            </span>
          </span>
        </div>
        <div className={styles.controls}>
          {script.controls.map(({ label, options }, control) => (
            <div key={control} className={styles.control} role="radiogroup" aria-label={label}>
              <span aria-hidden>{label}</span>
              <div className={styles.options}>
                {options.map((option, index) => (
                  <label key={index}>
                    <input
                      type="radio"
                      name={`${id}-${control}`}
                      checked={chosen[control] === index}
                      readOnly={!onChange}
                      onChange={change({
                        ...startOf(script, chosen.with(control, index)),
                        playing: true,
                      })}
                    />
                    {option}
                  </label>
                ))}
              </div>
            </div>
          ))}
        </div>
      </OutsideReaderView>
      <details className={styles.words}>
        <summary>{strings.steps}</summary>
        <ol>
          {frames.map((frame, index) => (
            <li key={index}>{inlineMarkup(frame.say)}</li>
          ))}
        </ol>
      </details>
    </>
  );
}

function clockTime(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${Number((ms / 1000).toFixed(2))} s`;
}
