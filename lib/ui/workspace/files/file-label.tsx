"use client";
import { Lock } from "lucide";
import type { ReactNode } from "react";
import { fillCount } from "@/lib/i18n/fill-count";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import styles from "./file-bar.module.css";
import { fileName } from "./file-list";

/** A file's name, with a lock if it is read-only and the number of its errors. */
export function FileLabel({ path }: { readonly path: string }): ReactNode {
  const t = useWords();
  const { isReadonly, problems } = useWorkspace();
  const errors = problems.filter(
    ({ file, severity }) => file === path && severity === "error",
  ).length;
  return (
    <>
      {isReadonly(path) && <Icon of={Lock} size={12} />}
      {fileName(path)}
      {isReadonly(path) && <VisuallyHidden>({t.files.readonly})</VisuallyHidden>}
      {errors > 0 && (
        <span className={styles.errors}>
          <span aria-hidden>{errors}</span>
          <VisuallyHidden>{fillCount(t.problems.count, errors)}</VisuallyHidden>
        </span>
      )}
    </>
  );
}
