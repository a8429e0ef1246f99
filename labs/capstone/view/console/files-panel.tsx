import { useState } from "react";
import { quote } from "shell-quote";
import { Button } from "@/lib/ui/primitives/button";
import { manifests } from "../../shell/manifests";
import styles from "./console.module.css";
import type { PanelProps } from "./store";
import { consoleWords } from "./words";

export function FilesPanel({ store, state: { files }, locale }: PanelProps) {
  const words = consoleWords[locale].files;
  const [name, setName] = useState("guestbook.yaml");
  const original = manifests[name];
  return (
    <div className={styles.stack}>
      <div className={styles.row}>
        <select
          className={styles.select}
          aria-label={words.file}
          translate="no"
          value={name}
          onChange={({ target }) => setName(target.value)}
        >
          {Object.keys(files)
            .sort()
            .map((one) => (
              <option key={one}>{one}</option>
            ))}
        </select>
        <Button
          size="small"
          kind="primary"
          onClick={() => store.send({ type: "aside", line: `kubectl apply -f ${quote([name])}` })}
        >
          {words.apply}
        </Button>
        {original && (
          <Button
            size="small"
            kind="quiet"
            onClick={() =>
              files[name] !== original &&
              store.saveFiles({ [name]: original, [`${name}.bak`]: files[name] ?? "" })
            }
          >
            {words.restore}
          </Button>
        )}
      </div>
      <textarea
        className={styles.editor}
        aria-label={name}
        translate="no"
        rows={12}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        value={files[name]}
        onChange={({ target }) => store.saveFiles({ [name]: target.value })}
      />
      <p className={styles.note}>{words.note}</p>
    </div>
  );
}
