import { useId, useRef, useState } from "react";
import { Button } from "@/lib/ui/primitives/button";
import styles from "../common/console.module.css";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

/** Each button runs a `fault` command, so the terminal keeps a record. */
export function FaultPanel({ store, state, locale }: PanelProps) {
  const words = consoleWords[locale].faults;
  const { processes = [], etcdMembers = [], faults = [] } = state.status?.snapshot ?? {};
  const [chosen, choose] = useState("apiserver");
  const titleId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const targets = [...new Set(["etcd", ...processes.map(({ name }) => name)])];
  const process = targets.includes(chosen) ? chosen : "apiserver";
  // The power button is for the chosen process's node, whose name ends the process's name. The default is
  // `n2`.
  const node = /n\d+$/.exec(process)?.[0] ?? "n2";
  const runFault = (args: string) => store.send({ type: "aside", line: `fault ${args}` });

  return (
    <section className={styles.card} aria-labelledby={titleId}>
      <h2 id={titleId} ref={heading} tabIndex={-1}>
        {words.title}
      </h2>
      <div className={styles.row}>
        <select
          className={styles.select}
          aria-label={words.process}
          value={process}
          onChange={({ target }) => choose(target.value)}
        >
          {targets.map((name) => (
            <option key={name} value={name} translate="no">
              {name}
            </option>
          ))}
        </select>
        {(["kill", "stop", "cut", "skew"] as const).map((kind) => (
          <Button key={kind} size="small" onClick={() => runFault(`${kind} ${process}`)}>
            {words.actions[kind]}
          </Button>
        ))}
      </div>
      <div className={styles.row}>
        <Button size="small" onClick={() => runFault(`power-off ${node}`)}>
          {words.actions["power-off"]} {node}
        </Button>
        {etcdMembers.length > 0 && (
          <Button size="small" onClick={() => runFault("cut etcd-leader")}>
            {words.cutLeader}
          </Button>
        )}
        {(["slow-disk", "flood"] as const).map((kind) => (
          <Button key={kind} size="small" onClick={() => runFault(kind)}>
            {words.actions[kind]}
          </Button>
        ))}
        {faults.map(({ kind, target }) => (
          <Button
            key={kind + target}
            size="small"
            kind="primary"
            onClick={() => {
              runFault(`heal ${target} ${kind}`);
              heading.current?.focus();
            }}
          >
            {words.heal} · {target} {words.states[kind]}
          </Button>
        ))}
      </div>
    </section>
  );
}
