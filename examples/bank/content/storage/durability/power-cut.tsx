import { useState } from "react";
import styles from "./power-cut.module.css";

type Labels = Record<"write" | "sync" | "cut" | "memory" | "disk", string>;

export default function PowerCut(labels: Labels) {
  const [inMemory, setInMemory] = useState(0);
  const [onDisk, setOnDisk] = useState(0);
  return (
    <div className={styles.panel}>
      <output>
        {labels.memory} <b>{inMemory}</b> · {labels.disk} <b>{onDisk}</b>
      </output>
      <button onClick={() => setInMemory(inMemory + 50)}>{labels.write}</button>
      <button onClick={() => setOnDisk(inMemory)}>{labels.sync}</button>
      <button onClick={() => setInMemory(onDisk)}>{labels.cut}</button>
    </div>
  );
}
