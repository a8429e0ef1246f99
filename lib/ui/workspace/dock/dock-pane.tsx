"use client";
import { ChartNoAxesGantt, CircleCheck, CircleX, FileCode, ScanEye } from "lucide";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { TestReport } from "@/lib/contract/report";
import { hasScratch } from "@/lib/contract/scratch-test";
import { classNames } from "@/lib/ui/primitives/class-names";
import { isComposing } from "@/lib/ui/primitives/composing";
import { Icon } from "@/lib/ui/primitives/icon";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "../context";
import { CloseDockButton } from "../pane-buttons";
import { DockedValues } from "../values/docked-values";
import { useGradingWords, useWords } from "../words";
import styles from "./dock.module.css";
import { DockedTrace } from "./docked-trace";
import { TestSource } from "./test-source";
import type { DockedTest, DockView } from "./use-dock";

/** One test's values, trace and source. It stays open during edits, and follows each new run. */
export function DockPane(): ReactNode {
  const { shown } = useWorkspace().dock;
  const result = shown?.run.tests.find(({ id }) => id === shown.test);
  return shown && result && <OpenDock key={shown.test} docked={shown} result={result} />;
}

function OpenDock({
  docked,
  result,
}: {
  readonly docked: DockedTest;
  readonly result: TestReport;
}): ReactNode {
  const t = useWords();
  const status = useGradingWords().status;
  const { lab, say, dock } = useWorkspace();
  const { view, run } = docked;
  useEscape(dock.close);

  // A new result replaces the views, and with them the element that may have had the focus.
  useEffect(() => {
    if (document.activeElement === document.body)
      document.getElementById("workspace-dock")?.focus();
  }, [result]);

  // Each view runs the test once more, so it is made only when it is first looked at.
  const [seen, setSeen] = useState<readonly DockView[]>([view]);
  if (!seen.includes(view)) setSeen([...seen, view]);
  const title = lab.tests.find(({ id }) => id === result.id)?.title;
  const item = (value: DockView, icon: typeof FileCode, panel: ReactNode) => ({
    value,
    label: (
      <>
        <Icon of={icon} size={15} /> {t.dock[value]}
      </>
    ),
    panel: seen.includes(value) && panel,
  });

  return (
    <section
      aria-label={t.pane.dock}
      aria-describedby="dock-title"
      id="workspace-dock"
      tabIndex={-1}
      translate="no"
      className={classNames("notranslate", styles.dock)}
    >
      <Tabs
        label={t.pane.dock}
        className={styles.tabs}
        panelClassName={styles.panel}
        value={view}
        onValueChange={(value) => dock.showView(value as DockView)}
        keepMounted
        controls={
          <>
            <CloseDockButton className={styles.buttons} />
            <h2 id="dock-title" className={styles.title} data-status={result.status}>
              <Icon of={result.status === "passed" ? CircleCheck : CircleX} size={16} />
              <span>
                {title ? say(title) : result.id}{" "}
                <VisuallyHidden>({status[result.status]})</VisuallyHidden>
              </span>
            </h2>
          </>
        }
        items={[
          ...(result.hidden ? [] : [item("values", ScanEye, <DockedValues />)]),
          item("trace", ChartNoAxesGantt, <DockedTrace result={result} run={run} />),
          ...(result.hidden || hasScratch(run.files)
            ? []
            : [item("source", FileCode, <TestSource result={result} run={run} />)]),
        ]}
      />
    </section>
  );
}

/** Calls a function when Escape is pressed in the dock, unless the key clears a field or belongs to an input method. */
function useEscape(close: () => void): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== "Escape" || event.defaultPrevented || isComposing(event)) return;
    const { target } = event;
    if (target instanceof HTMLInputElement && target.type === "search" && target.value) return;
    if (target instanceof Element && target.closest("#workspace-dock")) close();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener("keydown", listener);
    return () => window.removeEventListener("keydown", listener);
  }, []);
}
