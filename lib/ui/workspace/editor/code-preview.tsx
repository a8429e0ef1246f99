"use client";
import { type CSSProperties, memo, type ReactNode, type RefObject, useLayoutEffect } from "react";
import { fill } from "@/lib/i18n/fill";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useFiles, useWorkspace } from "../context";
import { editorPreferences } from "../preferences";
import { useStored } from "../stored";
import { useWords } from "../words";
import styles from "./code-preview.module.css";
import { lineHeightOf, minDigits, splitAtWrapPoints, verticalPadding } from "./text-layout";
import { useIsEditorVisible } from "./use-reveal";

interface Props {
  /** Receives the element that scrolls. */
  readonly ref: RefObject<HTMLDivElement | null>;
}

/** The open file while the full editor loads. It can be read and scrolled, but not edited. */
export function CodePreview({ ref }: Props): ReactNode {
  const t = useWords().edit;
  const { editorFiles: files, activePath, target } = useWorkspace();
  const [{ fontSize, wrap }] = useStored(editorPreferences);
  const isVisible = useIsEditorVisible();
  useFiles(files);
  useLayoutEffect(() => {
    if (target && isVisible && ref.current) scrollToCenter(ref.current, target.line);
  }, [target, isVisible, ref]);

  const lines = files.shown(activePath).split("\n");
  const layout = {
    fontSize,
    "--line-height": `${lineHeightOf(fontSize)}px`,
    "--padding": `${verticalPadding}px`,
    "--digits": Math.max(minDigits, String(lines.length).length),
  };
  return (
    <div className={styles.preview} style={layout} data-wraps={wrap}>
      <Scrollable
        key={activePath}
        ref={ref}
        label={fill(t.label, { file: activePath })}
        className={styles.lines}
      >
        {lines.map((text, index) => (
          <Line key={index} text={text} />
        ))}
      </Scrollable>
    </div>
  );
}

/** Browsers wrap in other places than the editor does, so each unbreakable part has a box. */
const Line = memo(function Line({ text }: { readonly text: string }): ReactNode {
  const indent = text.replaceAll("\t", "  ").search(/\S|$/);
  return (
    <div style={{ "--indent": `${indent}ch` } as CSSProperties}>
      {splitAtWrapPoints(text).map((part, index) => (
        <span key={index}>{part}</span>
      ))}
    </div>
  );
});

function scrollToCenter(lines: HTMLElement, line: number): void {
  const row = lines.children[line - 1];
  if (row instanceof HTMLElement)
    lines.scrollTop = row.offsetTop + (row.offsetHeight - lines.clientHeight) / 2;
}
