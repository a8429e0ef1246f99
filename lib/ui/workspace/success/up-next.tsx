"use client";
import { useTranslations } from "next-intl";
import { Children, type ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { useWorkspace, type WorkspaceValue } from "../context";
import styles from "./success.module.css";

interface Props {
  readonly stage: string;
  /** Whether the student has done all that is asked of them in this lab. */
  readonly mayStop: boolean;
}

/** Names the next stage, with its minutes. */
export function UpNext(props: Props): ReactNode {
  const t = useTranslations("workspace.stage");
  const { key, values } = describeUpNext(props, useWorkspace());
  return <p>{t.rich(key, { ...values, whole: keepOnOneLine, stage: renderStageTitle })}</p>;
}

/** The same sentence as plain text. */
export function useUpNextText(props: Props | undefined): string | undefined {
  const t = useTranslations("workspace.stage");
  const workspace = useWorkspace();
  if (!props) return undefined;

  const { key, values } = describeUpNext(props, workspace);
  return t.markup(key, { ...values, whole: String, stage: String });
}

function describeUpNext({ stage, mayStop }: Props, { lab, say }: WorkspaceValue) {
  const title = lab.groups.find(({ id }) => id === stage)?.title;
  const values = { title: title ? say(title) : stage, minutes: lab.stages[stage] ?? 0 };
  return { key: mayStop ? "stopOrGoOn" : "next", values } as const;
}

const keepOnOneLine = (text: ReactNode) => <span className={styles.unbroken}>{text}</span>;

/** A stage's title, with no line break inside "Stage 3:" or inside a Chinese word. */
function renderStageTitle(chunks: ReactNode): ReactNode {
  const title = Children.toArray(chunks)
    .filter((chunk) => typeof chunk === "string")
    .join("");
  const name = stageName(title);
  if (name === title) return title;
  return (
    <>
      {keepOnOneLine(title.slice(0, name.length + 1))}
      <span className={styles.wholeWords}>{title.slice(name.length + 1)}</span>
    </>
  );
}
