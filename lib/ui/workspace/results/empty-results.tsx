"use client";
import { useTranslations } from "next-intl";
import { useWorkspace } from "../context";
import { useHasKeyboard, useKeys } from "../use-keyboard";
import styles from "./results.module.css";

/** Shown before the first run: how to run the tests, and the lab's stages. */
export function EmptyResults() {
  const t = useTranslations("workspace.results");
  const minutes = useTranslations("workspace.labs");
  const { lab, say } = useWorkspace();
  const keys = useKeys();
  const hasKeyboard = useHasKeyboard();
  return (
    <div className={styles.empty}>
      <p className={styles.emptyTitle}>{t("empty")}</p>
      <p>{hasKeyboard ? t("emptyHelp", { keys: keys("Mod", "Enter") }) : t("emptyHelpTouch")}</p>
      <ul className={styles.outline}>
        {lab.groups.map((group) => (
          <li key={group.id}>
            <span>{say(group.title)}</span>{" "}
            <span className={styles.quiet}>
              {minutes("minutes", { minutes: lab.stages[group.id] ?? 0 })}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}
