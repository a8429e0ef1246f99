import type { Json } from "@/lib/sim";
import styles from "@/lib/ui/figure/tiles.module.css";
import type { PictureProps } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import { words } from "./words";

export function runningOf(state: Json | undefined): string[] {
  const { running } = fieldsOf(state);
  return Array.isArray(running) ? running.map(String) : [];
}

/** The pods that the API server knows, the containers that really run, and the data they wrote. */
export function Picture({ moment: { states, down }, locale }: PictureProps) {
  const text = words[locale];
  const { pods, nodes } = fieldsOf(states.get("apiserver"));
  const { volumes, lostWrites } = fieldsOf(states.get("storage"));
  const machines = Object.entries(fieldsOf(nodes)).map(([name, state]) => ({
    name,
    state,
    running: down.has(name) ? [] : runningOf(states.get(name)),
  }));
  const all = machines.flatMap(({ running }) => running);
  const runsTwice = (pod: string) => all.indexOf(pod) !== all.lastIndexOf(pod);
  if (machines.length === 0) return null;

  return (
    <div className={styles.short}>
      <strong>{text.stored}</strong>
      <ul>
        {objectsOf(pods).map(({ name, node, revision, state }) => (
          <li key={String(name)} data-tone={state === "Ready" ? "ok" : "warn"}>
            <code translate="no">{String(name)}</code>
            {[revision, node].filter(Boolean).join(" · ")}
            <span>{String(state)}</span>
          </li>
        ))}
      </ul>
      <strong>{text.running}</strong>
      <ul>
        {machines.map(({ name, state, running }) => (
          <li key={name} data-tone={running.some(runsTwice) ? "fail" : undefined}>
            <code translate="no">{name}</code>
            {down.has(name) ? text.off : running.join(", ") || text.none}
            {(state === "Unreachable" || state === "OutOfService") && (
              <span>{text.nodeStates[state]}</span>
            )}
          </li>
        ))}
      </ul>
      {objectsOf(volumes).map(({ claim, records }) => (
        <div key={String(claim)}>
          <strong>{String(claim)}</strong>
          <ul>
            {objectsOf(records).map(({ index, by, lost }) => (
              <li key={String(index)} data-tone={lost ? "fail" : undefined}>
                <code translate="no">#{String(index)}</code>
                {lost ? <del>{String(lost)}</del> : null}
                {String(by)}
              </li>
            ))}
          </ul>
        </div>
      ))}
      {Number(lostWrites) > 0 && (
        <small>
          <strong>{text.lost(Number(lostWrites))}</strong> {text.legend}
        </small>
      )}
    </div>
  );
}
