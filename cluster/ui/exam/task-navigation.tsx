import { type ReactNode, useState } from "react";
import type { PaperTask } from "@/lib/contract/exam";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import styles from "./exam.module.css";
import { useExamWords } from "./problem-set-words";
import { ProgressMark } from "./progress-mark";
import type { SittingProps } from "./save-status";

interface Props extends SittingProps {
  readonly tasks: readonly PaperTask[];
  readonly current: PaperTask;
  readonly onOpen: (task: PaperTask) => void;
}

/** More tasks than this do not fit in the bar, or in the list before handing in. */
export const mostTasksListed = 6;

/** A button for each task, with its progress. A long exam has them in a dialog. */
export function TaskNavigation({ state, locale, tasks, current, onOpen }: Props): ReactNode {
  const words = useExamWords(locale);
  const [isOpen, setOpen] = useState(false);
  const isLong = tasks.length > mostTasksListed;
  const list = (
    <nav aria-label={words.tasks} className={classNames(styles.tasks, isLong && styles.grid)}>
      {tasks.map((task) => (
        <button
          key={task.id}
          type="button"
          aria-current={task === current ? "step" : undefined}
          onClick={() => {
            setOpen(false);
            onOpen(task);
          }}
        >
          <VisuallyHidden>{words.task(task.number)} </VisuallyHidden>
          <strong aria-hidden>{task.number}</strong>
          <ProgressMark
            progress={state.progress[task.id]}
            locale={locale}
            className={styles.progress}
          />
        </button>
      ))}
    </nav>
  );
  if (!isLong) return list;
  const counted = tasks.filter(({ id }) => state.progress[id] !== "dropped");
  const done = counted.filter(({ id }) => state.progress[id] === "done");
  return (
    <Dialog
      title={words.tasks}
      closeLabel={words.close}
      open={isOpen}
      onOpenChange={setOpen}
      trigger={<Button size="small">{words.allTasks(done.length, counted.length)}</Button>}
    >
      {list}
    </Dialog>
  );
}
