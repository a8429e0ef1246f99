import { useState } from "react";
import type { PaperTask } from "@/lib/contract/exam";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./exam.module.css";
import { useExamWords } from "./problem-set-words";
import { ProgressMark } from "./progress-mark";
import type { SittingProps } from "./save-status";
import { mostTasksListed } from "./task-navigation";

interface Props extends SittingProps {
  readonly tasks: readonly PaperTask[];
}

/** The button that ends the sitting. It first shows which tasks are unfinished. */
export function HandIn({ store, state, locale, tasks }: Props) {
  const words = useExamWords(locale);
  const [isOpen, setOpen] = useState(false);
  const [step, setStep] = useState<"asking" | "sending" | "failed">("asking");
  const unfinished = tasks.filter(
    ({ id }) => !["done", "dropped"].includes(state.progress[id] ?? ""),
  );
  const unfinishedCount = unfinished.length;

  function toggle(opens: boolean): void {
    // Closing the dialog would not take back a request that is on its way.
    if (step === "sending") return;
    setOpen(opens);
    setStep("asking");
  }

  async function handIn(): Promise<void> {
    setStep("sending");
    setStep((await store.handIn()) ? "asking" : "failed");
  }

  return (
    <Dialog
      title={words.handInTitle}
      description={unfinishedCount === 0 ? words.allDone : words.someLeft(unfinishedCount)}
      closeLabel={words.close}
      open={isOpen}
      onOpenChange={toggle}
      trigger={
        <Button size="small" kind={unfinishedCount === 0 ? "primary" : undefined}>
          {words.handIn}
        </Button>
      }
      actions={
        <>
          <DialogClose render={<Button>{words.keepWorking}</Button>} />
          <Button kind="primary" busy={step === "sending"} onClick={() => void handIn()}>
            {words.handInNow}
          </Button>
        </>
      }
    >
      {tasks.length > mostTasksListed ? (
        unfinishedCount > 0 && <p>{words.unfinished(unfinished.map(({ number }) => number))}</p>
      ) : (
        <ol className={styles.checklist}>
          {tasks.map(({ id, number, points }) => (
            <li key={id}>
              <span>
                {words.task(number)} <span className={styles.note}>· {words.points(points)}</span>
              </span>
              <ProgressMark progress={state.progress[id]} locale={locale} />
            </li>
          ))}
        </ol>
      )}
      {step === "failed" && (
        <Notice tone="warn" role="alert">
          {state.refusal?.message ?? words.notHandedIn}
        </Notice>
      )}
    </Dialog>
  );
}
