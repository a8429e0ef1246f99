"use client";

import { useEffect, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { Select } from "@/lib/ui/figure/select";
import type { FigureProps } from "@/lib/ui/figure/props";
import { useOutcome } from "@/lib/ui/figure/use-outcome";
import { begin, mostPods, play, type Deed, type FigureView } from "../figure";
import { strings } from "./figure.words";
import { NetworkPicture } from "./network-picture";
import { nodeOf, packetOf } from "./network-state";
import type { Json } from "@/lib/sim";
import shared from "@/lib/ui/figure/figure.module.css";
import styles from "./figure.module.css";

/** How long a packet stays in one place, in ms. */
const pace = 700;

/** Two nodes whose network the lab's reference builds. The reader starts pods, and sends packets between them. */
export default function PodNetwork({ locale }: FigureProps) {
  const words = strings[locale];
  const [deeds, setDeeds] = useState(begin);
  const view = useOutcome(play, deeds)?.result;
  const [[from, to], setPair] = useState(["web", "db"]);
  const packet = packetOf(view?.packet as Json | undefined);
  const steps = (packet?.request.places.length ?? 0) + (packet?.reply?.places.length ?? 0);
  const until = useSteps(view, steps);
  if (view === undefined) return null;

  const { pods } = view;
  const act = (deed: Deed) => setDeeds((before) => [...before, deed]);
  const chosen = (name: string | undefined, other: number) =>
    pods.find((pod) => pod.name === name)?.name ?? pods[other % pods.length]?.name ?? "";
  const sender = chosen(from, 0);
  const receiver = chosen(to, 1);
  const names = pods.map(({ name, node }) => [name, `${name} (${node})`]);
  const routed = deeds.findLast((deed) => deed.kind === "routes")?.on ?? false;

  return (
    <FigureLayout
      panel={
        <>
          <div className={styles.controls}>
            <Select
              label={words.from}
              value={sender}
              options={names}
              onChange={(name) => setPair([name, receiver])}
            />
            <Select
              label={words.to}
              value={receiver}
              options={names}
              onChange={(name) => setPair([sender, name])}
            />
            <button
              type="button"
              className={shared.main}
              aria-disabled={pods.length === 0}
              onClick={() => pods.length > 0 && act({ kind: "send", from: sender, to: receiver })}
            >
              {words.send}
            </button>
            <label className={styles.switch}>
              <input
                type="checkbox"
                checked={routed}
                onChange={({ target }) => act({ kind: "routes", on: target.checked })}
              />
              {words.routes}
            </label>
            <button type="button" className={shared.button} onClick={() => setDeeds(begin)}>
              {words.restart}
            </button>
          </div>
          <div className={styles.commands}>
            <p>{words.commands}</p>
            {view.commands.length === 0 && <span>{words.noCommands}</span>}
            <ol>
              {view.commands.map(({ node, command }, i) => (
                <li key={i}>
                  <span>{node}</span> <code translate="no">ip {command}</code>
                </li>
              ))}
            </ol>
          </div>
        </>
      }
    >
      <NetworkPicture
        nodes={[...view.states].flatMap(([name, state]) => nodeOf(name, state) ?? [])}
        packet={packet}
        until={until}
        locale={locale}
        live
        inPod={({ name }) => (
          <button
            type="button"
            className={styles.end}
            aria-label={words.end(name)}
            title={words.end(name)}
            onClick={() => act({ kind: "end", pod: name })}
          >
            ×
          </button>
        )}
        inNode={({ name, pods: present }) => (
          <button
            type="button"
            className={styles.start}
            aria-disabled={present.length >= mostPods}
            onClick={() => present.length < mostPods && act({ kind: "start", node: name })}
          >
            {words.start(name)}
          </button>
        )}
      />
    </FigureLayout>
  );
}

/** How many places of a packet's way are shown: one more after each pause, or all at once for readers who want no motion. */
function useSteps(view: FigureView | undefined, steps: number): number {
  const [shown, setShown] = useState<{ view?: FigureView | undefined; count: number }>({
    count: 0,
  });
  const still =
    typeof matchMedia === "function" && matchMedia("(prefers-reduced-motion: reduce)").matches;
  const count = still ? Infinity : shown.view === view ? shown.count : 1;
  useEffect(() => {
    if (count > steps) return;
    const timer = setTimeout(() => setShown({ view, count: count + 1 }), pace);
    return () => clearTimeout(timer);
  }, [view, steps, count]);
  return count;
}
