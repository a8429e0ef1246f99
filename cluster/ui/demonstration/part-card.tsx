import type { ReactNode } from "react";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { RejectionNote } from "../common/rejection-note";
import { consoleWords } from "../common/words";
import { sourceIcons } from "../console/drawing";
import { describeOwnFiles } from "../showcase/own-files";
import { listOwnFiles } from "../store/partial-solution-files";
import type { Source } from "../store/part-choice";
import type { ConsoleState } from "../store/state";
import type { PanelProps } from "../store/store";
import styles from "./demonstration.module.css";
import { demonstrationWords } from "./words";

/** A student's part takes the files that they have not finished from the reference. */
export function findAuthor({ sources, parts }: ConsoleState, lab: string, file: string): Source {
  const source = sources[lab] ?? "reference";
  const isFinished = listOwnFiles(parts?.files[lab]).includes(file);
  return source === "mine" && !isFinished ? "reference" : source;
}

interface Props extends Omit<PanelProps, "store"> {
  readonly lab: string;
  readonly file: string;
  readonly isEdited: boolean;
}

/** Says whose code the demonstrated file is, and which version of it. */
export function PartCard({ state, locale, lab, file, isEdited }: Props): ReactNode {
  const words = demonstrationWords[locale];
  const { compiling, part } = consoleWords[locale];
  const { parts, sources, failure } = state;
  const author = findAuthor(state, lab, file);
  const files = parts?.files[lab] ?? {};
  const origin = sources[lab] === "mine" ? parts?.origins?.[lab] : undefined;
  const rejection = parts?.rejections?.[lab];
  const isRejected = rejection?.files.includes(file);
  const advice = parts?.unavailable.includes(lab) ? part.unavailable : words.howToRun;
  const title = failure ? words.stopped : words.running[author];
  return (
    <div className={styles.part} data-source={author} role="status">
      <h2>
        {parts && <Icon of={sourceIcons[author]} />}
        <span>{parts ? title : compiling}</span>
      </h2>
      {origin && (
        <p>
          {inlineMarkup(describeOwnFiles(files, locale))} {words.origins[origin]}
        </p>
      )}
      {origin && isEdited && !isRejected && <p className={styles.edited}>{words.edited}</p>}
      {parts && author === "reference" && (
        <p>
          {inlineMarkup(words.standsIn(file))}{" "}
          {!listOwnFiles(files).includes(file) && !isRejected && advice}
        </p>
      )}
      {rejection && isRejected && (
        <p>
          <RejectionNote lab={lab} rejection={rejection} locale={locale} />
        </p>
      )}
    </div>
  );
}
