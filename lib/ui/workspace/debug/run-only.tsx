"use client";
import { Play } from "lucide";
import type { ReactNode } from "react";
import type { TestTitle } from "@/lib/contract/lab";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import { useDebugTools } from "./context";
import styles from "./debug.module.css";

/** The button at the end of a test's row. */
export function RunOnlyTest({ test }: { readonly test: Omit<TestTitle, "group"> }): ReactNode {
  const t = useWords().debug;
  const { say } = useWorkspace();
  const { runOnly } = useDebugTools();
  if (test.hidden) return null;
  return (
    <Button
      size="small"
      kind="quiet"
      iconOnly
      className={styles.runTest}
      title={t.onlyTest}
      aria-label={fill(t.onlyTestNamed, { title: say(test.title) })}
      onClick={() => runOnly({ title: test.title, tests: [test.id] })}
    >
      <Icon of={Play} size={14} />
    </Button>
  );
}

/** The button below a stage's tests. */
export function RunOnlyStage({ stage }: { readonly stage: string }): ReactNode {
  const t = useWords().debug;
  const { lab } = useWorkspace();
  const { runOnly } = useDebugTools();
  const title = lab.groups.find(({ id }) => id === stage)?.title;
  const tests = lab.tests.flatMap(({ id, group, hidden }) =>
    group === stage && !hidden ? [id] : [],
  );
  if (!title || tests.length === 0) return null;
  return (
    <Button
      size="small"
      kind="quiet"
      className={styles.runStage}
      onClick={() => runOnly({ title, tests })}
    >
      <Icon of={Play} size={14} /> {t.onlyStage}
    </Button>
  );
}
