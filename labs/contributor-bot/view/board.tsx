import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import styles from "./board.module.css";
import { botWords } from "./words";

interface BoardProps {
  readonly board: Json | undefined;
  readonly locale: Locale;
  /** What a highlighted folder means. */
  readonly mark: string;
}

const textsOf = (value: Json | undefined) => [value].flat().filter(Boolean).map(String);

/** Pull requests beside the tree of OWNERS files. */
export function Board({ board, locale, mark }: BoardProps) {
  const words = botWords[locale];
  const { prs, owners, base } = fieldsOf(board);
  const row = (name: string, texts: string[], className = styles.line) =>
    texts.length > 0 && (
      <>
        <dt>{name}</dt>
        <dd>
          {texts.map((text, i) => (
            <span key={i} className={className}>
              {text}
            </span>
          ))}
        </dd>
      </>
    );

  return (
    <div className={styles.board}>
      {objectsOf(prs).map(({ number, author, head, labels, files, commits, comments, runs }) => (
        <div key={String(number)} className={styles.card}>
          <strong>{`PR #${number} · ${author}`}</strong>
          <dl>
            {textsOf(labels).length > 0
              ? row(words.labels, textsOf(labels), styles.label)
              : row(words.labels, [words.none])}
            {row(words.files, textsOf(files))}
            {row("head", textsOf(head))}
            {row("base", textsOf(base))}
            {row(
              words.runs,
              objectsOf(runs).map(
                (run) => `${run["head"]} + ${run["base"]} → ${words.states[String(run["state"])]}`,
              ),
            )}
            {row(words.commits, textsOf(commits))}
            {row(words.comments, textsOf(comments))}
          </dl>
        </div>
      ))}
      {objectsOf(owners).length > 0 && (
        <div className={styles.card}>
          <strong>{words.owners}</strong>
          {objectsOf(owners).map(({ folder, approvers, noParentOwners, marked }) => (
            <div
              key={String(folder)}
              className={styles.folder}
              data-marked={marked}
              style={{ marginInlineStart: `${folder ? String(folder).split("/").length : 0}em` }}
            >
              <code translate="no">{`${folder}/`}</code>
              <span>{String(approvers)}</span>
              {noParentOwners === true && <code translate="no">no_parent_owners</code>}
              {marked === true && <strong>{mark}</strong>}
            </div>
          ))}
        </div>
      )}
    </div>
  );
}
