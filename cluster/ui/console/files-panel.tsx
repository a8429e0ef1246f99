import { useState } from "react";
import { quote } from "shell-quote";
import { Button } from "@/lib/ui/primitives/button";
import { startingFiles } from "../../missions/starting-files";
import { mostUnaskedNodes } from "../timeline/runs";
import type { RunsProps } from "../timeline/use-runs";
import { timelineWords } from "../timeline/words";
import { clockText } from "@/cluster/session/timeline/clock-text";
import styles from "../common/console.module.css";
import { FileText } from "./file-text";
import { restoreManifest } from "../store/terminal-files";
import { consoleWords } from "../common/words";

export function FilesPanel({ runs, view, store, state, locale }: RunsProps) {
  const { hasReadFiles, unsaved, variant, isCopy, moment, bootConfig } = state;
  const words = consoleWords[locale].files;
  const { past } = timelineWords[locale];
  const [chosen, setName] = useState("guestbook.yaml");

  const shipped = startingFiles(variant);
  const files = moment ? view.files : state.files;
  if (!files) {
    return (
      <div className={styles.row}>
        <p className={styles.note}>{past.noFiles}</p>
        {bootConfig.nodes > mostUnaskedNodes && (
          <Button size="small" onClick={() => runs.prepare()}>
            {past.replay}
          </Button>
        )}
      </div>
    );
  }

  const name = chosen in files ? chosen : Object.keys(files)[0];
  if (name === undefined) return <p className={styles.note}>{words.add}</p>;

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
              <option key={one} value={one}>
                {one}
              </option>
            ))}
        </select>
        <Button
          size="small"
          kind="primary"
          onClick={() => store.send({ type: "aside", line: `kubectl apply -f ${quote([name])}` })}
        >
          {words.apply}
        </Button>
        {shipped[name] && (
          <Button
            size="small"
            kind="quiet"
            onClick={() => runs.saveFiles(restoreManifest(name, files, shipped))}
          >
            {words.restore}
          </Button>
        )}
      </div>
      {/* Undo starts from the first text, which has to be the stored one. */}
      {hasReadFiles && (
        <FileText
          key={`${name} ${moment !== undefined}`}
          name={name}
          text={files[name] ?? ""}
          save={(text) => runs.saveFiles({ [name]: text })}
        />
      )}
      <p className={styles.note}>
        {moment
          ? past.files(clockText(moment.at))
          : isCopy
            ? timelineWords[locale].files
            : !unsaved && (variant ? words.ofAttempt : words.saved)}
        {words.add}
      </p>
    </div>
  );
}
