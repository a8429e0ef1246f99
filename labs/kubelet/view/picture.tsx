import type { PictureProps } from "@/lib/ui/trace-viewer/lens";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import styles from "./picture.module.css";
import { decisionOf, podsOf, probeOf, type ShownContainer, type ShownPod } from "./state";
import { words, type Words } from "./words";

/** A node's pods: what the kubelet says about each, and the sandbox with the containers that really run. What has changed is marked. */
export function Picture({ moment, before, locale }: PictureProps) {
  const strings = words[locale];
  const pods = podsOf(moment);
  const were = before && podsOf(before);
  const decided = decisionOf(moment.states.get("kubelet"));
  const probed = probeOf(moment.states.get("kubelet"));
  if (probed !== undefined) return <p className={styles.probed}>{probed}</p>;
  if (pods.length === 0 && !moment.states.has("containerd")) return null;
  return (
    <section className={styles.picture} aria-label={strings.title}>
      {moment.down.has("kubelet") && <p className={styles.down}>{strings.down}</p>}
      {pods.length === 0 && <p className={styles.empty}>{strings.empty}</p>}
      <ul className={styles.pods}>
        {pods.map((pod) => (
          <Pod
            key={pod.name}
            pod={pod}
            was={were?.find(({ name }) => name === pod.name)}
            compared={were !== undefined}
            hasApi={moment.states.has("apiserver")}
            strings={strings}
          />
        ))}
      </ul>
      {decided.length > 0 && (
        <div className={styles.decided}>
          <p>{strings.decides}</p>
          <ul>
            {decided.map((line, i) => (
              <li key={i}>{line}</li>
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}

interface PodProps {
  readonly pod: ShownPod;
  readonly was: ShownPod | undefined;
  readonly compared: boolean;
  readonly hasApi: boolean;
  readonly strings: Words;
}

function Pod({ pod, was, compared, hasApi, strings }: PodProps) {
  const differs = (now: unknown, then: unknown) =>
    compared && JSON.stringify(now) !== JSON.stringify(then);
  const { name, phase, reason, ending, conditions, stored, sandbox, containers } = pod;

  return (
    <li className={styles.pod}>
      <p className={styles.head}>
        <strong>{name}</strong>
        {phase !== undefined && (
          <span
            className={styles.phase}
            data-phase={phase}
            data-changed={differs([phase, reason], [was?.phase, was?.reason])}
          >
            {reason === "" ? phase : `${phase}: ${reason}`}
          </span>
        )}
        {ending && <span>{strings.ending}</span>}
        {hasApi && (
          <small data-changed={differs(stored, was?.stored)}>
            {stored === undefined ? strings.notStored : strings.stored(stored)}
          </small>
        )}
      </p>
      {conditions.length > 0 && (
        <ul className={styles.conditions}>
          {conditions.map(({ type, met }) => (
            <li
              key={type}
              data-met={met}
              data-changed={differs(met, was?.conditions.find((each) => each.type === type)?.met)}
            >
              <span aria-hidden>{met ? "✓" : "–"}</span> {type}
              <VisuallyHidden>: {met ? strings.met : strings.notMet}</VisuallyHidden>
            </li>
          ))}
        </ul>
      )}
      <div className={styles.sandbox} data-ready={sandbox?.ready ?? false}>
        <p data-changed={differs(sandbox, was?.sandbox)}>
          {sandbox === undefined ? strings.noSandbox : strings.sandbox}{" "}
          {sandbox && (sandbox.ready ? <code translate="no">{sandbox.ip}</code> : strings.stopped)}
        </p>
        <ul>
          {containers.map((container) => (
            <Container
              key={container.name}
              container={container}
              changed={differs(
                container,
                was?.containers.find((each) => each.name === container.name),
              )}
              strings={strings}
            />
          ))}
        </ul>
      </div>
    </li>
  );
}

interface ContainerProps {
  readonly container: ShownContainer;
  readonly changed: boolean;
  readonly strings: Words;
}

function Container({ container, changed, strings }: ContainerProps) {
  const { name, state, restarts, running, waiting } = container;
  if (running > 1) {
    return (
      <li data-state="several" data-changed={changed}>
        <strong>{name}</strong> {strings.several(running)}
      </li>
    );
  }
  return (
    <li data-state={state} data-changed={changed}>
      <strong>{name}</strong>{" "}
      {[
        ...(state === undefined ? [] : [strings.states[state] ?? state]),
        ...(waiting === undefined || state === "running" ? [] : [waiting]),
        ...(restarts === 0 ? [] : [strings.restarts(restarts)]),
      ].join(" · ")}
    </li>
  );
}
