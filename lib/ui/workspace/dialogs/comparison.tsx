"use client";
import { Tabs } from "@base-ui/react/tabs";
import { useEffect, useRef, useState } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import type { SourceFiles } from "@/lib/contract/report";
import { fillCount } from "@/lib/i18n/fill-count";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "../context";
import { editorOptions } from "../editor/monaco-editor";
import type { MonacoApi } from "../editor/themes";
import { editorPreferences } from "../preferences";
import { findRow, foldedLineDiff } from "../results/line-diff";
import { useStored } from "../stored";
import { useWords } from "../words";
import styles from "./dialogs.module.css";

interface Sides {
  readonly left: SourceFiles;
  readonly right: SourceFiles;
  readonly leftName: string;
  readonly rightName: string;
  /** The files to compare. By default, those that the student can edit and that both sides have. */
  readonly paths?: readonly string[];
  /** The place on the right side to open at. By default, it is the top of the open file. */
  readonly start?: CodeLine | undefined;
  /** The note shown for a file that is the same on both sides. */
  readonly same: string;
  /** Called when the reader selects another file. */
  readonly onPath?: (path: string) => void;
}

/** Two versions of the files, one file at a time: side by side in the full editor, line by line without it. */
export function Comparison({
  left,
  right,
  leftName,
  rightName,
  start,
  same,
  onPath,
  paths: given,
}: Sides) {
  const t = useWords();
  const { isReadonly, activePath, monaco } = useWorkspace();
  const paths =
    given ?? Object.keys(left).filter((path) => !isReadonly(path) && right[path] !== undefined);
  const [path, setPath] = useState(
    [start?.file, activePath].find((each) => paths.includes(each ?? "")) ?? paths[0] ?? "",
  );
  const line = path === start?.file ? start.line : undefined;
  const leftText = left[path] ?? "";
  const rightText = right[path] ?? "";
  return (
    <Tabs.Root
      value={path}
      onValueChange={(next) => {
        setPath(String(next));
        onPath?.(String(next));
      }}
      translate="no"
      className="notranslate"
    >
      <Tabs.List aria-label={t.files.label} className={styles.files}>
        {paths.map((each) => (
          <Tabs.Tab key={each} value={each} className={styles.file}>
            {each}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel value={path}>
        {leftText === rightText && <p className={styles.note}>{same}</p>}
        <div className={styles.sides} data-stacked={monaco.phase !== "ready"}>
          <span>{leftName}</span>
          <span>{rightName}</span>
        </div>
        {monaco.phase === "ready" ? (
          <SideBySide api={monaco.api} path={path} left={leftText} right={rightText} line={line} />
        ) : (
          <LineByLine
            left={leftText}
            right={rightText}
            leftName={leftName}
            rightName={rightName}
            line={line}
          />
        )}
      </Tabs.Panel>
    </Tabs.Root>
  );
}

function SideBySide({
  api,
  path,
  left,
  right,
  line,
}: { api: MonacoApi; line: number | undefined } & Record<"path" | "left" | "right", string>) {
  const [{ fontSize, wrap }] = useStored(editorPreferences);
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!container.current) return;
    const editor = api.editor.createDiffEditor(container.current, {
      ...editorOptions({ label: path, readonly: true, fontSize, wrap }),
      originalAriaLabel: path,
      modifiedAriaLabel: path,
      originalEditable: false,
      glyphMargin: false,
      renderSideBySide: true,
      useInlineViewWhenSpaceIsLimited: true,
      renderValidationDecorations: "off",
      ignoreTrimWhitespace: false,
      hideUnchangedRegions: { enabled: true },
    });
    // These models have a URI scheme of their own. As project files they would be type-checked, and
    // their names would clash with the student's.
    const createModel = (text: string, side: string) =>
      api.editor.createModel(text, "typescript", api.Uri.parse(`compare-${side}:///${path}`));
    const models = { original: createModel(left, "left"), modified: createModel(right, "right") };
    const diff = editor.createViewModel(models);
    editor.setModel(diff);
    // The comparison folds and moves lines, so the place is known only after it.
    const compared = editor.onDidUpdateDiff(() => {
      compared.dispose();
      if (line === undefined) return;
      editor.setPosition({ lineNumber: line, column: 1 });
      editor.revealLineNearTop(line, api.editor.ScrollType.Immediate);
    });
    return () => {
      editor.dispose();
      // This cancels a comparison that is still running, which would throw without its models.
      diff.dispose();
      for (const each of Object.values(models)) each.dispose();
    };
  }, [api, path, left, right, line, fontSize, wrap]);
  return <div ref={container} className={`${styles.diff} monaco-component`} />;
}

const signs = { same: "", expected: "−", actual: "+" };

function LineByLine({
  left,
  right,
  leftName,
  rightName,
  line,
}: {
  line: number | undefined;
  left: string;
  right: string;
  leftName: string;
  rightName: string;
}) {
  const t = useWords().results;
  const rows = foldedLineDiff(left, right);
  const firstRow = line === undefined ? 0 : findRow(rows, line);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const items = box.current?.querySelectorAll("li");
    box.current?.scrollTo(0, (items?.[firstRow]?.offsetTop ?? 0) - (items?.[0]?.offsetTop ?? 0));
  }, [firstRow]);
  return (
    <Scrollable ref={box} label={`${leftName} / ${rightName}`} className={styles.lines}>
      <ol>
        {rows.map((row, index) =>
          row.kind === "fold" ? (
            <li key={index} data-kind="fold">
              {fillCount(t.sameLines, row.count)}
            </li>
          ) : (
            <li key={index} data-kind={row.kind}>
              <span className={styles.side} aria-hidden>
                {signs[row.kind]}
              </span>
              {row.kind !== "same" && (
                <VisuallyHidden>{row.kind === "expected" ? leftName : rightName}: </VisuallyHidden>
              )}
              <code translate="no">{row.text || " "}</code>
            </li>
          ),
        )}
      </ol>
    </Scrollable>
  );
}
