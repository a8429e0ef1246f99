import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import type { ShownNode, ShownPacket, ShownPod, ShownWay } from "./network-state";
import { networkWords, type NetworkWords } from "./words";
import styles from "./network-picture.module.css";

export interface NetworkPictureProps {
  readonly nodes: readonly ShownNode[];
  readonly packet?: ShownPacket | undefined;
  /** How many places of the packet's way are shown, the request's and then the reply's; all unless given. */
  readonly until?: number;
  readonly locale: Locale;
  /** Whether packets are sent while one looks: there is room for their way, and it is read out once it is complete. */
  readonly live?: boolean;
  /** What else stands in a pod's box, such as a button. */
  readonly inPod?: (pod: ShownPod) => ReactNode;
  /** What else stands in a node's box. */
  readonly inNode?: (node: ShownNode) => ReactNode;
}

/** Nodes with their pods, bridges, routes and addresses. Numbers mark the places that a packet passes. */
export function NetworkPicture({
  nodes,
  packet,
  until = Infinity,
  locale,
  live = false,
  inPod,
  inNode,
}: NetworkPictureProps) {
  const words = networkWords[locale];
  const way = packet?.request.places ?? [];
  const shown = way.slice(0, until);

  const mark = (place: string) => {
    const steps = shown.flatMap((each, i) => (each === place ? [i + 1] : []));
    if (steps.length === 0) return null;
    const lostHere = packet?.request.lost !== undefined && steps.includes(way.length);
    return (
      <b className={styles.mark} data-lost={lostHere} data-now={steps.includes(shown.length)}>
        {steps.join(", ")}
      </b>
    );
  };

  return (
    <div className={styles.picture}>
      {(packet !== undefined || live) && (
        <div
          className={styles.ways}
          role={live ? "status" : undefined}
          aria-busy={until < way.length + (packet?.reply?.places.length ?? 0)}
        >
          {packet === undefined && <p>{words.noPacket}</p>}
          {packet && <Way name={words.request} way={packet.request} until={until} words={words} />}
          {packet?.reply && until > way.length && (
            <Way name={words.reply} way={packet.reply} until={until - way.length} words={words} />
          )}
        </div>
      )}
      <div className={styles.nodes}>
        {nodes.map((node) => (
          <section key={node.name} className={styles.node} aria-label={words.node(node.name)}>
            <p className={styles.title}>
              <strong>{words.node(node.name)}</strong>
              {mark(node.name)}
              <code translate="no">{node.ip}</code>
            </p>
            <Pods node={node} words={words} mark={mark} inPod={inPod} />
            {node.bridges.map(({ name, addresses }) => (
              <p key={name} className={styles.bridge} data-passed={within(shown, node.name)}>
                <code translate="no">{name}</code> <code translate="no">{addresses.join(" ")}</code>
              </p>
            ))}
            <Lists node={node} words={words} />
            {inNode?.(node)}
          </section>
        ))}
      </div>
      {nodes.length > 1 && (
        <p className={styles.cable} data-passed={nodesOn(shown).size > 1}>
          {words.between}
        </p>
      )}
    </div>
  );
}

const nodeOf = (place: string | undefined) => place?.split("/")[0];
const nodesOn = (places: readonly string[]) => new Set(places.map(nodeOf));

/** Whether a packet has gone from one place on this node to another: a pod is at one end of the way, so the bridge is on it. */
function within(places: readonly string[], node: string): boolean {
  return places.some(
    (place, i) => i > 0 && nodeOf(place) === node && nodeOf(places[i - 1]) === node,
  );
}

interface PartProps {
  readonly node: ShownNode;
  readonly words: NetworkWords;
}

interface PodsProps extends PartProps {
  readonly mark: (place: string) => ReactNode;
  readonly inPod: NetworkPictureProps["inPod"];
}

function Pods({ node, words, mark, inPod }: PodsProps) {
  if (node.pods.length === 0) return <p className={styles.empty}>{words.noPods}</p>;
  return (
    <ul className={styles.pods}>
      {node.pods.map((pod) => (
        <li key={pod.name} data-plugged={pod.plugged}>
          <span>
            {pod.name}
            {mark(`${node.name}/${pod.name}`)}
            {inPod?.(pod)}
          </span>
          <PodNote pod={pod} words={words} />
        </li>
      ))}
    </ul>
  );
}

function PodNote({ pod, words }: { readonly pod: ShownPod; readonly words: NetworkWords }) {
  if (pod.addresses.length === 0) return <small>{words.noAddress}</small>;
  return (
    <>
      {pod.addresses.map((address) => (
        <code translate="no" key={address}>
          {address.split("/")[0]}
        </code>
      ))}
      {!pod.plugged && <small>{words.unplugged}</small>}
    </>
  );
}

function Lists({ node, words }: PartProps) {
  return (
    <dl className={styles.lists}>
      <div>
        <dt>{words.reserved}</dt>
        {node.reserved.length === 0 && <dd>{words.noneReserved}</dd>}
        {node.reserved.map(({ ip, owner }) => (
          <dd key={ip}>
            <code translate="no">{ip}</code> {owner}
          </dd>
        ))}
      </div>
      <div>
        <dt>{words.routes}</dt>
        {node.routes.length === 0 && <dd>{words.noRoutes}</dd>}
        {node.routes.map(({ dst, gw }) => (
          <dd key={dst}>
            <code translate="no">{dst}</code> → <code translate="no">{gw}</code>
          </dd>
        ))}
      </div>
    </dl>
  );
}

interface WayProps {
  readonly name: string;
  readonly way: ShownWay;
  readonly until: number;
  readonly words: NetworkWords;
}

/** `1 web → 2 n1 → 3 n2 → 4 db: arrived`. */
function Way({ name, way, until, words }: WayProps) {
  const ended = until >= way.places.length;
  const end = way.lost === undefined ? words.arrived : words.lost[way.lost]?.(way.at);
  return (
    <p>
      <strong>{name}</strong>
      {way.places.slice(0, until).map((place, i) => (
        <span key={i}>{place.split("/").at(-1)}</span>
      ))}
      {ended && <em data-lost={way.lost !== undefined}>{end ?? way.lost}</em>}
    </p>
  );
}
