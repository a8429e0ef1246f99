import type { ReactNode } from "react";
import type { TourScript } from "@/lib/contract/tour";
import styles from "./stage.module.css";

export type TourStrings = Readonly<
  Record<"steps" | "causeFault" | "stopsHere" | "output" | "neverHappens" | "prevented", string>
>;

export interface TourProps {
  readonly name: string;
  readonly caption: string;
  readonly script: TourScript;
  readonly strings: TourStrings;
}

interface StageProps extends Omit<TourProps, "name" | "strings"> {
  readonly strings: Pick<TourStrings, "steps" | "stopsHere" | "neverHappens">;
  readonly step: number;
  readonly isBroken: boolean;
  /** With it, the steps are buttons instead of links to the text's sections. */
  readonly onSelect?: (step: number) => void;
  /** The picture. */
  readonly children: ReactNode;
}

/** A tour's picture, with the current step above it and the chain of all steps below it. The text says everything that the picture shows. */
export function Stage(props: StageProps) {
  const { caption, script, strings, step, isBroken, onSelect, children } = props;
  const { steps, scene } = script;
  const time = scene.runs[0]?.frames[step]?.time;

  const stateOf = (index: number) => {
    if (index < step) return "done";
    if (index === step) return isBroken ? "failed" : "current";
    return isBroken ? "never" : "ahead";
  };

  const outcomes: Readonly<Record<string, string>> = {
    failed: strings.stopsHere,
    never: strings.neverHappens,
  };

  return (
    <figure className={styles.stage} aria-label={caption} data-broken={isBroken}>
      <div className={styles.head}>
        <strong>{steps[step]?.label}</strong>
        <span data-clock>
          {isBroken ? strings.stopsHere : time !== undefined && elapsedTime(time)}
        </span>
      </div>
      <div className={`notranslate ${styles.canvas}`} translate="no" aria-hidden>
        {children}
      </div>
      <nav aria-label={strings.steps}>
        <ol className={styles.chain}>
          {steps.map(({ id, label }, index) => {
            const state = stateOf(index);
            const name = [`${index + 1}. ${label}`, outcomes[state]].filter(Boolean).join(" · ");
            const control = {
              title: name,
              "aria-label": name,
              "aria-current": index === step ? ("step" as const) : undefined,
            };
            const mark = state === "failed" ? "✕" : index + 1;

            return (
              <li key={id} data-link={state}>
                {onSelect ? (
                  <button type="button" onClick={() => onSelect(index)} {...control}>
                    {mark}
                  </button>
                ) : (
                  <a href={`#${id}`} {...control}>
                    {mark}
                  </a>
                )}
              </li>
            );
          })}
        </ol>
      </nav>
    </figure>
  );
}

export function elapsedTime(ms: number): string {
  return ms < 1000 ? `+${Math.round(ms)} ms` : `+${(ms / 1000).toFixed(2)} s`;
}
