"use client";
import type { ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { fillCount } from "@/lib/i18n/fill-count";
import { useWorkspace, type WorkspaceValue } from "../context";
import { fillNodes, useWords, type WorkspaceWords } from "../words";
import styles from "./success.module.css";

interface Props {
  readonly stage: string;
  /** Whether the student has done all that is asked of them in this lab. */
  readonly mayStop: boolean;
}

/** Names the next stage, with its minutes. */
export function UpNext(props: Props): ReactNode {
  const t = useWords().stage;
  const { sentence, title, duration } = describeUpNext(props, useWorkspace(), t);
  return (
    <p>
      {fillNodes(sentence, { title: renderStageTitle(title), duration: keepOnOneLine(duration) })}
    </p>
  );
}

/** The same sentence as plain text. */
export function useUpNextText(props: Props | undefined): string | undefined {
  const t = useWords().stage;
  const workspace = useWorkspace();
  if (!props) return undefined;

  const { sentence, ...values } = describeUpNext(props, workspace, t);
  return fill(sentence, values);
}

function describeUpNext(
  { stage, mayStop }: Props,
  { lab, say }: WorkspaceValue,
  t: WorkspaceWords["stage"],
): Record<"sentence" | "title" | "duration", string> {
  const title = lab.groups.find(({ id }) => id === stage)?.title;
  return {
    sentence: mayStop ? t.stopOrGoOn : t.next,
    title: title ? say(title) : stage,
    duration: fillCount(t.duration, lab.stages[stage] ?? 0),
  };
}

const keepOnOneLine = (text: ReactNode) => <span className={styles.unbroken}>{text}</span>;

/** A stage's title, with no line break inside "Stage 3:" or inside a Chinese word. */
function renderStageTitle(title: string): ReactNode {
  const name = stageName(title);
  if (name === title) return title;
  return (
    <>
      {keepOnOneLine(title.slice(0, name.length + 1))}
      <span className={styles.wholeWords}>{title.slice(name.length + 1)}</span>
    </>
  );
}
