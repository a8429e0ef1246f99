import { useRef, useState } from "react";
import { quote } from "shell-quote";
import { Button } from "@/lib/ui/primitives/button";
import { useUndo } from "@/lib/ui/workspace/editor/use-undo";
import { manifests } from "../../shell/manifests";
import styles from "./console.module.css";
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

/** Keyed by the file's name, so that undo never brings back another file's text. */
function FileText({
  name,
  text,
  save,
}: {
  readonly name: string;
  readonly text: string;
  readonly save: (text: string) => void;
}) {
  const area = useRef<HTMLTextAreaElement>(null);
  const undo = useUndo(area, text, save);
  return (
    <textarea
      ref={area}
      className={styles.editor}
      aria-label={name}
      translate="no"
      rows={12}
      wrap="off"
      spellCheck={false}
      autoCapitalize="off"
      value={text}
      onChange={undo.onChange}
      onKeyDown={undo.onKeyDown}
    />
  );
}
