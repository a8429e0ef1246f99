"use client";
import { type ReactNode, useLayoutEffect, useRef } from "react";
import { scratchFile } from "@/lib/contract/scratch-test";
import { LineBackdrop, LineNumber } from "@/lib/ui/values/line-marks";
import { useFiles, useWorkspace } from "../context";
import { editorPreferences, useMinPlainFontSize } from "../preferences";
import { useStored } from "../stored";
import { useLineMarks } from "../values/use-line-marks";
import styles from "./editor.module.css";
import { PlainFile } from "./plain-file";
import type { EditorProps } from "./types";
import { useEditorLabel } from "./use-editor-label";
import { useReveal } from "./use-reveal";

/**
 * Text areas, which every screen reader, dictation tool and phone knows. Each file has its own,
 * which keeps its cursor and its undo. The line numbers and marks are a layer behind the open one.
 */
export function PlainEditor({ path, ref }: Pick<EditorProps, "path" | "ref">): ReactNode {
  const { lab, editorFiles: files, scratch, isReadonly, dialog } = useWorkspace();
  const [{ tabLeaves, fontSize, wrap }] = useStored(editorPreferences);
  const labelOf = useEditorLabel(tabLeaves.plain);
  const minFontSize = useMinPlainFontSize();
  const marks = useLineMarks(path);
  const layer = useRef<HTMLDivElement>(null);
  useFiles(files);
  useReveal(true);

  const findArea = () => layer.current?.parentElement?.querySelector("textarea:not([hidden])");
  const findLineTop = (line: number): number | undefined =>
    (layer.current?.children[line - 1] as HTMLElement | undefined)?.offsetTop;

  function alignLayer(): void {
    const area = findArea();
    if (area) layer.current?.scrollTo(area.scrollLeft, area.scrollTop);
  }

  useLayoutEffect(alignLayer);

  const lines = files.shown(path).split("\n");

  return (
    <div
      className={styles.plainFrame}
      style={{ fontSize: Math.max(fontSize, minFontSize) }}
      data-wraps={wrap}
      onScrollCapture={alignLayer}
    >
      <div
        aria-hidden
        ref={layer}
        className={styles.layer}
        onWheel={({ deltaY }) => findArea()?.scrollBy(0, deltaY)}
      >
        {lines.map((text, index) => (
          <div key={index}>
            <div>
              <LineNumber line={index + 1} marks={marks} />
            </div>
            <LineBackdrop line={index + 1} marks={marks} text={text} />
          </div>
        ))}
      </div>
      {[...lab.files, ...(scratch.test ? [{ path: scratchFile }] : [])].map((file) => (
        <PlainFile
          key={file.path}
          files={files}
          path={file.path}
          label={labelOf(file.path)}
          readonly={isReadonly(file.path)}
          tabLeaves={tabLeaves.plain}
          covered={dialog !== undefined}
          hidden={file.path !== path}
          className={styles.plain}
          onCursor={marks.onCursor}
          findLineTop={findLineTop}
          ref={file.path === path ? ref : null}
        />
      ))}
    </div>
  );
}
