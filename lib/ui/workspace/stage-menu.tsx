"use client";
import { Menu } from "@base-ui/react/menu";
import { ChevronDown, Circle, CircleCheck, CircleX, History, type IconNode } from "lucide";
import { Fragment, type ReactNode, useRef } from "react";
import { fill } from "@/lib/i18n/fill";
import { fillCount } from "@/lib/i18n/fill-count";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as scoreWords from "@/lib/i18n/messages/score";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { isAsked } from "./asked-stages";
import { useWorkspace } from "./context";
import { useLocale, useWords } from "./words";
import menu from "./more-menu.module.css";
import styles from "./stage-nav.module.css";

interface StageEntry {
  readonly id: string;
  readonly title: string;
  readonly icon: IconNode;
  /** The stage's minutes and its status, in words. */
  readonly notes: string;
  readonly isDone: boolean;
  /** Whether it was done, and fails with the current code. */
  readonly isFailing: boolean;
  /** Whether it belongs to a goal that is only a part of the lab. */
  readonly isGoal: boolean;
  readonly isOptional: boolean;
}

/** One button that shows where the student is and which stages are done. It opens the list of stages. */
export function StageMenu(): ReactNode {
  const t = useWords().stage;
  const { optional } = scoreWords[useLocale()];
  const { lab, say, taskPage, goToStage } = useWorkspace();
  const entries = useStageEntries();
  const { openProblem } = lab;
  const count = entries.length;
  const number = entries.findIndex(({ id }) => id === taskPage) + 1;
  const doneCount = entries.filter(({ isDone }) => isDone).length;
  // The heading of a chosen stage takes the focus, so the menu must not hand it back to its button.
  const hasChosen = useRef(false);

  function describePlace(): string {
    if (taskPage === openProblem?.id) return optional;
    return number > 0 ? fill(t.place, { number, count }) : fillCount(t.count, count);
  }

  function renderItem({
    id,
    title,
    icon,
    notes,
    isDone,
  }: Omit<StageEntry, "isFailing" | "isGoal" | "isOptional">): ReactNode {
    function choose(): void {
      hasChosen.current = true;
      goToStage(id);
    }
    return (
      <Menu.Item
        className={classNames(menu.item, styles.item, isDone && styles.done)}
        aria-current={id === taskPage ? "step" : undefined}
        onClick={choose}
      >
        <Icon of={icon} size={16} />
        <span>{title}</span> <small>{notes}</small>
      </Menu.Item>
    );
  }

  return (
    <Menu.Root onOpenChange={(isOpen) => isOpen && (hasChosen.current = false)}>
      <Menu.Trigger className={styles.trigger}>
        <span>{describePlace()}</span>
        <VisuallyHidden>({fill(t.doneCount, { count: doneCount })})</VisuallyHidden>
        <span aria-hidden className={styles.bar}>
          {entries.map(({ id, isDone, isFailing, isGoal, isOptional }) => (
            <span
              key={id}
              data-stage={id}
              data-shown={id === taskPage || undefined}
              data-done={isDone || undefined}
              data-failing={isFailing || undefined}
              data-goal={isGoal || undefined}
              data-optional={isOptional || undefined}
            />
          ))}
        </span>
        <Icon of={ChevronDown} size={16} />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner sideOffset={4} align="start" className={menu.layer}>
          <Menu.Popup className={menu.menu} finalFocus={() => !hasChosen.current}>
            {entries.map((entry) => (
              <Fragment key={entry.id}>
                {renderItem(entry)}
                {entry.id === lab.milestone?.stage && <Menu.Separator className={menu.separator} />}
              </Fragment>
            ))}
            {openProblem &&
              renderItem({
                id: openProblem.id,
                title: say(openProblem.title),
                icon: Circle,
                notes: optional,
                isDone: false,
              })}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function useStageEntries(): StageEntry[] {
  const t = useWords();
  const words = goalWords[useLocale()];
  const { lab, say, stages, brokenStages } = useWorkspace();
  const { done, doneElsewhere, rejected, status, goal } = stages;
  return lab.groups.map(({ id, title }) => {
    const isBroken = brokenStages.includes(id);
    const isDone = done.has(id) && !isBroken;
    const isGoal = goal.stages.length < lab.groups.length && goal.stages.includes(id);
    const isOptional = !isAsked(lab, id);
    const isRejected = rejected.includes(id) && status.done.includes(id);
    const notes = [
      isDone && t.stage.isDone,
      isBroken && t.stage.failsNow,
      !isDone && !isBroken && fill(t.labs.minutes, { minutes: lab.stages[id] ?? 0 }),
      doneElsewhere.has(id) && !isBroken && t.stage.doneElsewhere,
      isRejected && t.stage.rejected,
      status.stages.get(id) === "added" && t.stage.added,
      isGoal && words.marks[goal.kind],
      isOptional && words.optional,
    ];

    function chooseIcon(): IconNode {
      if (isDone) return CircleCheck;
      if (isRejected || isBroken) return CircleX;
      return doneElsewhere.has(id) ? History : Circle;
    }

    return {
      id,
      title: say(title),
      icon: chooseIcon(),
      notes: notes.filter(Boolean).join(" · "),
      isDone,
      isFailing: isBroken || isRejected,
      isGoal,
      isOptional,
    };
  });
}
