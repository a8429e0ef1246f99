import { useState } from "react";
import { quote } from "shell-quote";
import { Button } from "@/lib/ui/primitives/button";
import { manifests } from "../../shell/manifests";
import styles from "./console.module.css";
import { FileText } from "./file-text";
import type { PanelProps } from "./store";
import { consoleWords } from "./words";

export function FilesPanel({ store, state: { files, hasReadFiles, unsaved }, locale }: PanelProps) {
  const words = consoleWords[locale].files;
  const [name, setName] = useState("guestbook.yaml");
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
        {manifests[name] && (
          <Button size="small" kind="quiet" onClick={() => store.restoreFile(name)}>
            {words.restore}
          </Button>
        )}
      </div>
      {/* Undo starts from the first text, which has to be the stored one. */}
      {hasReadFiles && (
        <FileText
          key={name}
          name={name}
          text={files[name] ?? ""}
          save={(text) => store.saveFiles({ [name]: text })}
        />
      )}
      <p className={styles.note}>
        {!unsaved && words.saved}
        {words.add}
      </p>
    </div>
  );
}
