"use client";

import { use, useEffect, useRef, useState } from "react";
import { PassedTests } from "@/lib/ui/figure/passed-tests";
import type { FigureProps } from "@/lib/ui/figure/props";
import { begin, change, isStuck, most, step, type Deed } from "../figure";
import { strings } from "./figure.words";
import { Pods } from "./pods";
import styles from "./reconcile-loop.module.css";
import { podsWords } from "./words";

/** How long a reader has for each step of the loop, in ms. */
const pace = 1_600;

/**
 * The loop at work, with the reader in its way. In the lesson, the lab's reference decides. Beside the lab's editor, the loop does what the
 * reader's own function can do so far.
 */
export default function ReconcileLoop({ locale }: FigureProps) {
  const words = strings[locale];
  const [loop, setLoop] = useState(begin);
  const place = useRef<HTMLDivElement>(null);
  const seen = useSeen(place);
  const passed = use(PassedTests);
  const isStuckHere = isStuck(loop, {
    create: passed?.has("missing.one") ?? true,
    delete: passed?.has("missing.surplus") ?? true,
  });
  const idle = loop.phase === "rest" || loop.phase === "off" || isStuckHere;

  useEffect(() => {
    if (!seen || idle) return;
    const timer = setTimeout(() => setLoop(step), pace);
    return () => clearTimeout(timer);
  }, [loop, seen, idle]);

  const act = (deed: Deed) => setLoop((before) => change(before, deed));

  return (
    <div ref={place} className={styles.figure} data-loop>
      <Pods
        words={podsWords[locale]}
        desired={loop.desired}
        pods={loop.pods.map((name) => ({ name }))}
        controls={
          <span className={styles.scale}>
            {([-1, 1] as const).map((by) => {
              const desired = loop.desired + by;
              const possible = desired >= 0 && desired <= most;
              return (
                <button
                  key={by}
                  type="button"
                  className={styles.button}
                  aria-label={by > 0 ? words.more : words.fewer}
                  aria-disabled={!possible}
                  onClick={() => act({ kind: "scale", desired })}
                >
                  {by > 0 ? "+" : "−"}
                </button>
              );
            })}
          </span>
        }
        pod={(pod) => (
          <button
            type="button"
            aria-label={words.delete(pod)}
            title={words.delete(pod)}
            onClick={({ currentTarget }) => {
              neighbourOf(currentTarget)?.focus();
              act({ kind: "delete", pod });
            }}
          >
            {pod}
          </button>
        )}
      />
      <p className={styles.told} role="status">
        {words.told[loop.phase](loop)}
        {isStuckHere && words.stuck}
      </p>
      <div className={styles.foot}>
        <ol className={styles.phases} aria-label={words.loop}>
          {(["observe", "compare", "act"] as const).map((phase) => (
            <li key={phase} aria-current={loop.phase === phase ? "step" : undefined}>
              <span>{words.phases[phase]}</span>
            </li>
          ))}
        </ol>
        <button type="button" className={styles.button} onClick={() => act({ kind: "switch" })}>
          {words.switch[loop.phase === "off" ? "on" : "off"]}
        </button>
      </div>
    </div>
  );
}

/** The button that takes the focus when this pod is gone. */
function neighbourOf(pod: HTMLElement): HTMLElement | undefined {
  const buttons = [...(pod.closest("[data-loop]")?.querySelectorAll("button") ?? [])];
  const at = buttons.indexOf(pod as HTMLButtonElement);
  return buttons[at + 1] ?? buttons[at - 1];
}

/** Whether the figure has been on the screen: nobody should miss its beginning. */
function useSeen(place: React.RefObject<HTMLElement | null>): boolean {
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    if (!place.current) return;
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) setSeen(true);
      },
      { threshold: 0.6 },
    );
    observer.observe(place.current);
    return () => observer.disconnect();
  }, [place]);
  return seen;
}
