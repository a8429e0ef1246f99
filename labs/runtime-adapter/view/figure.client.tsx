"use client";

import { useEffect, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { runBothPaths, type FigureNode, type FigureStep } from "../figure";
import { strings, type Strings } from "./figure.words";
import { NodePicture } from "./node-picture";
import { nodeOf } from "./node-state";
import styles from "./figure.module.css";

/** What a call passes on each node; what runs inside of the kubelet stands with it. */
const ways = {
  shim: ["kubelet + dockershim", "dockerd", "containerd"],
  cri: ["kubelet", "containerd"],
} as const;

/** The same pod on two nodes, call by call: with dockershim and Docker, and with a runtime that speaks the CRI. */
export default function BothPaths({ locale }: FigureProps) {
  const words = strings[locale];
  const [steps, setSteps] = useState<readonly FigureStep[]>([]);
  // The figure opens at the first call that differs between the nodes.
  const [at, setAt] = useState(1);
  useEffect(() => {
    void runBothPaths().then(setSteps);
  }, []);
  const step = steps[at];
  if (step === undefined) return null;
  const go = (to: number) => setAt(Math.min(Math.max(to, 0), steps.length - 1));
  const count = words.step(at + 1, steps.length);

  return (
    <FigureLayout
      panel={
        <>
          <div className={styles.steps} role="group" aria-label={count}>
            <button
              type="button"
              data-go="back"
              aria-disabled={at === 0}
              onClick={() => go(at - 1)}
            >
              {words.back}
            </button>
            <button
              type="button"
              className={styles.main}
              data-go="next"
              aria-disabled={at === steps.length - 1}
              onClick={() => go(at + 1)}
            >
              {words.next}
            </button>
            <button type="button" onClick={() => go(0)}>
              {words.restart}
            </button>
            <span aria-hidden>{count}</span>
          </div>
          <p className={styles.event} role="status">
            {words.calls[step.call].split("`").map((part, i) =>
              i % 2 ? (
                <code translate="no" key={i}>
                  {part}
                </code>
              ) : (
                part
              ),
            )}
          </p>
        </>
      }
    >
      <div className={styles.nodes}>
        {(["shim", "cri"] as const).map((path) => (
          <NodePanel
            key={path}
            path={path}
            node={step[path]}
            before={steps[at - 1]?.[path]}
            words={words}
            locale={locale}
          />
        ))}
      </div>
    </FigureLayout>
  );
}

interface NodePanelProps {
  readonly path: "shim" | "cri";
  readonly node: FigureNode;
  readonly before: FigureNode | undefined;
  readonly words: Strings;
  readonly locale: Locale;
}

function NodePanel({ path, node, before, words, locale }: NodePanelProps) {
  const { title, since } = words.nodes[path];
  return (
    <section className={styles.panel} aria-label={title}>
      <p className={styles.title}>
        {title} <small>{since}</small>
      </p>
      <ol className={styles.way} aria-label={words.way}>
        {ways[path].map((process) => (
          <li key={process}>{process}</li>
        ))}
      </ol>
      <div className={styles.requests}>
        <p>{words.requests}</p>
        {node.requests.length === 0 ? (
          <span>{words.noRequest}</span>
        ) : (
          <ul>
            {node.requests.map((request, i) => (
              <li key={i}>
                <code translate="no">{request}</code>
              </li>
            ))}
          </ul>
        )}
      </div>
      <div className={styles.pods}>
        <NodePicture
          node={nodeOf(node.state)}
          before={before && nodeOf(before.state)}
          locale={locale}
        />
      </div>
      <div className={styles.console}>
        <p>
          <code translate="no">$ {words.docker}</code>
        </p>
        {node.docker.length === 0 ? (
          <span>{words.nothing}</span>
        ) : (
          node.docker.map((name) => (
            <code translate="no" key={name}>
              {name}
            </code>
          ))
        )}
      </div>
    </section>
  );
}
