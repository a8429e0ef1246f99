import { CalendarClock, Power, RefreshCw, X } from "lucide";
import type { CSSProperties } from "react";
import { Icon } from "@/lib/ui/primitives/icon";
import {
  livePods,
  nodes,
  podsIn,
  podsOn,
  slots,
  type Change,
  type Cluster,
  type Pod,
} from "./model";
import styles from "./stage.module.css";
import type { Words } from "./words";

interface Props {
  readonly cluster: Cluster;
  readonly words: Words;
  readonly onChange: (change: Change) => void;
}

/**
 * The control plane above the nodes. The pods are a layer of their own, so that they can move. The buttons are the slots below
 * them, which stay, so that deleting a pod doesn't lose the keyboard's focus.
 */
export function Stage({ cluster, words, onChange }: Props) {
  const actor = cluster.events.at(-1)?.actor;
  const pending = podsIn(cluster, "Pending");
  const room = nodes
    .filter((node) => !cluster.down.includes(node))
    .reduce((sum, node) => sum + slots.length - podsOn(cluster, node).length, 0);
  return (
    <div className={styles.stage}>
      <div className={styles.process} data-active={actor === "controller"}>
        <b>
          <Icon of={RefreshCw} size={15} /> {words.controller}
        </b>
        <span>{words.desired(cluster.replicas)}</span>
        <span>{words.actual(livePods(cluster).length)}</span>
      </div>
      <div className={styles.queue}>
        <b>{words.queue}</b>
        <span />
        <span />
      </div>
      <div className={styles.process} data-active={actor === "scheduler"}>
        <b>
          <Icon of={CalendarClock} size={15} /> {words.scheduler}
        </b>
        <span>{words.waiting(pending.length)}</span>
        <span>{words.room(room)}</span>
      </div>
      <div className={styles.bus} />
      {nodes.map((node) => (
        <Node key={node} node={node} cluster={cluster} words={words} onChange={onChange} />
      ))}
      <div className={styles.pods} aria-hidden>
        {cluster.pods.map((pod) => (
          <span
            key={pod.name}
            className={styles.pod}
            data-phase={pod.phase}
            // The queue has room for two.
            hidden={pending.indexOf(pod) > 1}
            style={position(pod, pending.indexOf(pod))}
          >
            <code translate="no">{pod.name}</code>
            <small>{words.phases[pod.phase]}</small>
          </span>
        ))}
      </div>
    </div>
  );
}

function Node({ node, cluster, words, onChange }: Props & { readonly node: string }) {
  const isOn = !cluster.down.includes(node);
  return (
    <div role="group" aria-label={node} className={styles.node} data-on={isOn}>
      <div className={styles.nodeHead}>
        <code translate="no">{node}</code>
        {!isOn && <small>{words.off}</small>}
        <button
          type="button"
          role="switch"
          aria-checked={isOn}
          aria-label={words.power(node)}
          onClick={() => onChange({ kind: isOn ? "stop" : "start", node })}
        >
          <Icon of={Power} size={14} />
        </button>
      </div>
      {slots.map((slot) => {
        const pod = podsOn(cluster, node).find(({ place }) => place?.slot === slot);
        return (
          <button
            key={slot}
            type="button"
            className={styles.slot}
            aria-label={pod ? words.delete(pod.name, words.phases[pod.phase]) : words.free}
            aria-disabled={!pod}
            tabIndex={pod ? undefined : -1}
            onClick={() => pod && onChange({ kind: "delete", pod: pod.name })}
          >
            {pod && <Icon of={X} size={18} />}
          </button>
        );
      })}
    </div>
  );
}

/** The stage's column, and the place within that box. The queue's exit is on the right. */
function position({ place }: Pod, placeInQueue: number): CSSProperties {
  const [column, x, y] = place
    ? [nodes.indexOf(place.node), place.slot % 2, Math.floor(place.slot / 2)]
    : [1, placeInQueue === 0 ? 1 : 0, 0];
  return { "--column": column, "--x": x, "--y": y } as CSSProperties;
}
