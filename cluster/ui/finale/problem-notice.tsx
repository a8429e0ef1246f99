import type { ReactNode } from "react";
import { partOf } from "@/cluster/finale/outline";
import type { Problem } from "@/cluster/finale/protocol";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useFinale } from "./context";
import styles from "./stop-panel.module.css";

/** Names the code that ended the run, and offers to see the rest without that code. */
export function ProblemNotice({ problem }: { readonly problem: Problem }): ReactNode {
  const { outline, words: all, labs, showLine, restart } = useFinale();
  const words = all.problem;
  const message = "message" in problem && problem.message && (
    <pre className={styles.message} translate="no">
      {problem.message}
    </pre>
  );
  if (problem.kind === "unknown") {
    return (
      <Notice tone="fail" title={words.unknown}>
        <p>{words.noneAlone}</p>
        {message}
      </Notice>
    );
  }
  const id = problem.kind === "wrong" ? problem.lab : problem.at.lab;
  const lab = labs[id];
  const name = all.subject.mine(partOf(outline, id)!);
  const at = problem.kind === "threw" || problem.kind === "looped" ? problem.at : undefined;
  const line = at?.line;
  const place = at && (line === undefined ? at.file : words.place(at.file, line));
  const title = place
    ? words[problem.kind === "threw" ? "threw" : "looped"](name, place)
    : words.wrong(name);
  return (
    <Notice tone="fail" title={title}>
      {message}
      {problem.kind === "waiting" && <p>{inlineMarkup(words.fileAlone(problem.at.file))}</p>}
      {problem.kind === "wrong" && <p>{words.alone(lab?.title ?? id)}</p>}
      <div className={styles.actions}>
        {at && line !== undefined && (
          <Button size="small" onClick={() => showLine({ ...at, line })}>
            {words.showLine}
          </Button>
        )}
        {lab && (
          <LinkButton size="small" href={lab.href}>
            {all.openLab}
          </LinkButton>
        )}
        <Button size="small" onClick={() => restart([id])}>
          {words.useReference}
        </Button>
      </div>
    </Notice>
  );
}
