"use client";
import { Lock } from "lucide";
import { useTranslations } from "next-intl";
import type { ReactNode } from "react";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "../context";
import styles from "./file-bar.module.css";
import { fileName } from "./file-list";

/** A file's name, with a lock if it is read-only and the number of its errors. */
export function FileLabel({ path }: { readonly path: string }): ReactNode {
  const t = useTranslations("workspace");
  const { isReadonly, problems } = useWorkspace();
  const errors = problems.filter(
    ({ file, severity }) => file === path && severity === "error",
  ).length;
  return (
    <>
      {isReadonly(path) && <Icon of={Lock} size={12} />}
      {fileName(path)}
      {isReadonly(path) && <VisuallyHidden>({t("files.readonly")})</VisuallyHidden>}
      {errors > 0 && (
        <span className={styles.errors}>
          <span aria-hidden>{errors}</span>
          <VisuallyHidden>{t("problems.count", { count: errors })}</VisuallyHidden>
        </span>
      )}
    </>
  );
}
