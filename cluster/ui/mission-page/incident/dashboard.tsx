import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { sampleLength, samplesShown, type Incident } from "@/cluster/session/incident-data";
import { podIcons } from "../../common/pod-icons";
import type { PanelProps } from "../../store/store";
import { ObjectButton } from "../../why/openers";
import styles from "./incident.module.css";
import { incidentWords } from "./words";

type Props = { readonly incident: Incident } & Pick<PanelProps, "locale">;

/** Holds the dashboard's place while the cluster boots. */
const noData: Incident = {
  elapsed: 0,
  measure: "requests",
  samples: [],
  pods: [],
  podCount: 0,
  readyPods: 0,
};

/** The symptoms as they change: a graph, and the pods. */
export function Dashboard({
  only,
  ...panel
}: PanelProps & { readonly only?: "graph" | "pods" | undefined }) {
  const {
    state: { status },
    locale,
  } = panel;
  const incident = status?.incident ?? noData;
  const isOver = (status?.grade?.verdict ?? "open") !== "open";
  return (
    <div className={styles.dashboard} data-loading={incident === noData}>
      {only !== "pods" && <Graph incident={incident} locale={locale} isOver={isOver} />}
      {only !== "graph" && <Pods {...panel} incident={incident} />}
    </div>
  );
}

/** Failures are striped and on top, so that color is not the only difference. The caption has the same figures as text. */
function Graph({ incident: { measure, samples }, locale, isOver }: Props & { isOver: boolean }) {
  const words = incidentWords[locale];
  const names = words.measures[measure];
  const highest = Math.max(1, ...samples.map(({ good, bad }) => good + bad));
  const counted = measure === "pods" ? samples.slice(-1) : samples;
  return (
    <figure className={styles.graph}>
      <figcaption className={styles.caption}>
        <strong>{names.title}</strong>
        {(["good", "bad"] as const).map((kind) => (
          <span key={kind}>
            <i data-kind={kind} /> {names[kind]}{" "}
            <b>{counted.reduce((sum, sample) => sum + sample[kind], 0)}</b>
          </span>
        ))}
      </figcaption>
      <div
        aria-hidden
        className={styles.bars}
        style={{ gridTemplateColumns: `repeat(${samplesShown}, minmax(0, 1fr))` }}
      >
        {samples.map((sample, i) => (
          <div key={i} style={{ gridColumn: samplesShown - samples.length + i + 1 }}>
            <i data-kind="bad" style={{ blockSize: `${(100 * sample.bad) / highest}%` }} />
            <i data-kind="good" style={{ blockSize: `${(100 * sample.good) / highest}%` }} />
          </div>
        ))}
      </div>
      <div aria-hidden className={styles.axis}>
        <span>{words.ago((samplesShown * sampleLength) / 1000)}</span>
        <span>{isOver ? words.end : words.now}</span>
      </div>
    </figure>
  );
}

function Pods({ incident: { pods, podCount, readyPods }, ...panel }: Props & PanelProps) {
  const words = incidentWords[panel.locale];
  return (
    <div>
      <div className={styles.caption}>
        <strong>{words.pods}</strong>
        <span>{podCount > 0 ? words.ready(readyPods, podCount) : words.noPods}</span>
      </div>
      {podCount > 0 && (
        <ul className={styles.pods} aria-label={words.pods}>
          {pods.map(({ name, namespace, state }) => (
            <li key={`${namespace}/${name}`} data-state={state} title={words.states[state]}>
              <ObjectButton {...panel} object={{ kind: "Pod", namespace, name }}>
                <Icon of={podIcons[state]} size={12} />
                <span translate="no">{name}</span>
                <VisuallyHidden>{words.states[state]}</VisuallyHidden>
              </ObjectButton>
            </li>
          ))}
          {podCount > pods.length && <li>+{podCount - pods.length}</li>}
        </ul>
      )}
    </div>
  );
}
