import type { CSSProperties, ReactNode } from "react";
import styles from "./reconcile-loop.module.css";

export interface PodsWords {
  readonly desired: string;
  readonly actual: string;
  /** Read out for a place where a pod should be. */
  readonly missing: string;
  readonly ending: string;
  readonly notReady: string;
  readonly deleted: string;
}

export interface PodsProps {
  readonly words: PodsWords;
  readonly desired: number;
  readonly pods: readonly {
    readonly name: string;
    readonly ending?: boolean;
    readonly ready?: boolean;
  }[];
  /** Pods that should have stayed. They are drawn, but not counted. */
  readonly deleted?: readonly string[];
  /** `small` shrinks to fit a narrow column; `dense` also hides the names. */
  readonly size?: "small" | "dense";
  /** What stands behind the desired pods. */
  readonly controls?: ReactNode;
  /** How a pod is drawn that is there; its name unless given. */
  readonly pod?: (name: string) => ReactNode;
}

/** Desired pods above the actual ones, so that a gap shows where one is missing. */
export function Pods({
  words,
  desired,
  pods,
  deleted = [],
  size,
  controls,
  pod = (name) => name,
}: PodsProps) {
  const staying = pods.filter(({ ending }) => ending !== true).length;
  const nameLength = Math.max(5, ...pods.map(({ name }) => name.length));

  return (
    <div
      className={styles.comparison}
      data-size={size}
      style={{ "--name-length": nameLength } as CSSProperties}
    >
      <div className={styles.name}>
        {words.desired} <b>{desired}</b>
        {controls}
      </div>
      <div className={styles.pods} aria-hidden>
        {places(desired).map((place) => (
          <span key={place} className={styles.wanted} />
        ))}
      </div>
      <div className={styles.name}>
        {words.actual} <b>{staying}</b>
      </div>
      <ul className={styles.pods}>
        {pods.map(({ name, ending = false, ready }) => (
          <li key={name} className={styles.pod} data-ending={ending} data-ready={ready}>
            {pod(name)}
            {ending && <small>{words.ending}</small>}
            {ready === false && <small>{words.notReady}</small>}
          </li>
        ))}
        {deleted.map((name) => (
          <li key={name} className={styles.pod} data-deleted>
            {name}
            <small>{words.deleted}</small>
          </li>
        ))}
        {places(desired - staying).map((place) => (
          <li key={place} className={styles.ghost}>
            {words.missing}
          </li>
        ))}
      </ul>
    </div>
  );
}

function places(count: number): number[] {
  return Array.from({ length: Math.max(0, count) }, (_, i) => i);
}
