"use client";

import { CircleAlert, CircleCheck, Minus, MousePointerClick, Pause, Play, Plus } from "lucide";
import { useRef } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Icon } from "@/lib/ui/primitives/icon";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { maxReplicas, podsIn } from "./model";
import styles from "./small-cluster.module.css";
import { Stage } from "./stage";
import { useSmallCluster } from "./use-small-cluster";
import { describe, smallClusterWords } from "./words";

/** A Deployment on three nodes, which the visitor breaks and the control loop repairs. */
export function SmallCluster({ locale }: { readonly locale: Locale }) {
  const words = smallClusterWords[locale];
  const element = useRef<HTMLFieldSetElement>(null);
  const { cluster, isPlaying, isTakenOver, change, togglePlaying } = useSmallCluster(element);

  const { replicas, events } = cluster;
  const ready = podsIn(cluster, "Running").length;
  const last = events.at(-1)!;

  const scaleButton = (to: number, label: string) => (
    <button
      type="button"
      className={styles.button}
      aria-label={label}
      aria-disabled={to < 0 || to > maxReplicas}
      onClick={() => change({ kind: "scale", replicas: to })}
    >
      <Icon of={to < replicas ? Minus : Plus} size={14} />
    </button>
  );

  return (
    <fieldset
      ref={element}
      className={styles.cluster}
      aria-label={words.label}
      disabled={!useHydrated()}
      translate="no"
    >
      <div className={styles.bar}>
        <code className={styles.name}>
          <span className={styles.optional}>deployment/</span>web
        </code>
        <span className={styles.ready} data-healthy={ready === replicas}>
          <Icon of={ready === replicas ? CircleCheck : CircleAlert} size={14} />
          {words.ready(ready, replicas)}
        </span>
        <span className={styles.scale}>
          <span className={styles.optional}>{words.replicas}</span>
          {scaleButton(replicas - 1, words.fewer)}
          <b>{replicas}</b>
          {scaleButton(replicas + 1, words.more)}
        </span>
        <button
          type="button"
          className={styles.button}
          aria-label={isPlaying ? words.pause : words.play}
          onClick={togglePlaying}
        >
          <Icon of={isPlaying ? Pause : Play} size={14} />
        </button>
      </div>
      <Stage cluster={cluster} words={words} onChange={change} />
      <p className={styles.hint}>
        <Icon of={MousePointerClick} size={16} /> {words.hint}
      </p>
      <ol className={styles.events}>
        {events.map((event, index) => (
          <li key={index} data-actor={event.actor}>
            <b>{words.actors[event.actor]}</b> <span>{describe(event, words)}</span>
          </li>
        ))}
      </ol>
      {/* The demo is not announced, because it would talk over the rest of the page. */}
      <span role="status">
        {isTakenOver && (
          <VisuallyHidden>{`${words.actors[last.actor]} ${describe(last, words)}`}</VisuallyHidden>
        )}
      </span>
    </fieldset>
  );
}
