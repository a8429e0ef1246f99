"use client";
import { fill } from "@/lib/i18n/fill";
import { useWorkspace } from "../context";
import { useHasKeyboard, useKeys } from "../use-keyboard";
import { useWords } from "../words";
import styles from "./results.module.css";

/** Shown before the first run: how to run the tests, and the lab's stages. */
export function EmptyResults() {
  const t = useWords().results;
  const { minutes } = useWords().labs;
  const { lab, say } = useWorkspace();
  const keys = useKeys();
  const hasKeyboard = useHasKeyboard();
  return (
    <div className={styles.empty}>
      <p className={styles.emptyTitle}>{t.empty}</p>
      <p>{hasKeyboard ? fill(t.emptyHelp, { keys: keys("Mod", "Enter") }) : t.emptyHelpTouch}</p>
      <ul className={styles.outline}>
        {lab.groups.map((group) => (
          <li key={group.id}>
            <span>{say(group.title)}</span>{" "}
            <span className={styles.quiet}>
              {fill(minutes, { minutes: lab.stages[group.id] ?? 0 })}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}
