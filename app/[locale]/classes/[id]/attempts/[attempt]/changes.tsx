import { structuredPatch } from "diff";
import type { ReactNode } from "react";
import { maxEditLength } from "@/lib/classes/reports/own-lines";
import type { SourceFiles } from "@/lib/contract/report";
import { highlightFile } from "@/lib/site/highlighting/highlight";
import { maxLines } from "@/lib/site/highlighting/tokens";
import progress from "@/lib/ui/progress/progress.module.css";
import { CodeTokens } from "../../../_parts/code-tokens";
import styles from "../../../_parts/code.module.css";
import type { ClassPage } from "../../../_parts/open-page";

interface Props<Content> {
  page: ClassPage;
  before: Content;
  after: Content;
}

export function Changes({ before, after, ...props }: Props<SourceFiles>): ReactNode {
  const changed = Object.entries(after).filter(([path, text]) => before[path] !== text);
  if (changed.length === 0) return <p>{props.page.t.attempt.unchanged}</p>;
  return changed.map(([path, text]) => (
    <FileChanges key={path} {...props} path={path} before={before[path] ?? ""} after={text} />
  ));
}

async function FileChanges({
  page: { t },
  path,
  before,
  after,
}: Props<string> & { path: string }): Promise<ReactNode> {
  const [oldLines, newLines] = await Promise.all([
    highlightFile(path, before),
    highlightFile(path, after),
  ]);
  const isTooLong = Math.max(oldLines.length, newLines.length) >= maxLines;
  const patch = isTooLong
    ? undefined
    : structuredPatch(path, path, before, after, "", "", { context: 3, maxEditLength });
  return (
    <details className={progress.file} open>
      <summary>
        <code translate="no">{path}</code>
      </summary>
      {!patch && <p className={styles.tools}>{t.attempt.rewritten}</p>}
      <div className={styles.lines} translate="no">
        {patch?.hunks.map(({ oldStart, newStart, lines }) => {
          // A hunk shows consecutive lines of both versions, so each is taken from the front.
          const oldRest = oldLines.slice(oldStart - 1);
          const newRest = newLines.slice(newStart - 1);
          const signs = lines.map((line) => line[0]).filter((sign) => sign !== "\\");
          return (
            <div key={newStart} className={styles.hunk}>
              {signs.map((sign, index) => {
                const oldLine = sign === "+" ? undefined : oldRest.shift();
                const newLine = sign === "-" ? undefined : newRest.shift();
                return (
                  <div key={index} className={styles.line} data-sign={sign}>
                    <span className={styles.number}>{sign}</span>
                    <CodeTokens line={newLine ?? oldLine ?? []} />
                  </div>
                );
              })}
            </div>
          );
        })}
      </div>
    </details>
  );
}
