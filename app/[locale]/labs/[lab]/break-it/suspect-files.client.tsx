"use client";
import type { ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "@/lib/ui/workspace/context";
import styles from "./break-it.module.css";

/** A button for each file that may have the bug, which opens it in the editor. */
export function SuspectFiles({ paths }: { readonly paths: readonly string[] }): ReactNode {
  const { lab, goTo } = useWorkspace();
  const shown = paths.filter((file) => Object.hasOwn(lab.starter, file));
  return (
    <p className={styles.row}>
      {shown.map((file) => (
        <Button key={file} size="small" onClick={() => goTo({ file, line: 1, column: 1 })}>
          {file}
        </Button>
      ))}
    </p>
  );
}
