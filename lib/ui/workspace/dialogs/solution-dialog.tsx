"use client";
import { type ReactNode, useCallback, useState } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Notice } from "@/lib/ui/primitives/notice";
import { useFiles, useWorkspace } from "../context";
import type { Solutions } from "../types";
import { useWords } from "../words";
import { Comparison } from "./comparison";
import styles from "./dialogs.module.css";
import { SolutionBrowser } from "./solution-browser";

type Fetched = NonNullable<Awaited<ReturnType<Solutions["fetch"]>>> | "failed";

/**
 * The student's code beside the reference. Before a pass it shows the differences, and after one also the second solution and the
 * trade-offs. Opening the reference is recorded, so it is fetched only after the dialog's question. A student who cannot open it
 * is not asked.
 */
export function SolutionDialog({ hasHints }: { readonly hasHints: boolean }) {
  const t = useWords();
  const { dialog, showDialog, showGuide, showPane, viewer, assignmentsRequest, submit, stages } =
    useWorkspace();

  const { pass } = stages;
  const [hasAgreed, setAgreed] = useState(false);
  const isGuest = assignmentsRequest === "answered" && !viewer.signedIn;
  // A class sees who opened the reference before a submission had passed, even if it assigns the lab later.
  const needsQuestion = !hasAgreed && pass !== "verified" && !(pass === "passed" && isGuest);

  const isOpen = dialog === "solution";
  const [fetched, retry] = useSolutions(isOpen, needsQuestion);
  const close = () => showDialog(undefined);
  const frame = {
    closeLabel: t.close,
    open: isOpen,
    onOpenChange: (open: boolean) => showDialog(open ? "solution" : undefined),
  };

  if (fetched !== "ask") {
    const hasCode = typeof fetched === "object" && "files" in fetched;
    return (
      <Dialog
        {...frame}
        title={pass ? t.passed.compare.title : t.solution.title}
        description={hasCode && !pass ? t.solution.note : undefined}
        wide={hasCode && !pass}
        full={pass && hasCode}
      >
        <Contents fetched={fetched} retry={retry} isPassed={pass !== undefined} />
      </Dialog>
    );
  }
  if (pass) {
    return (
      <Dialog
        {...frame}
        title={t.passed.compare.submitTitle}
        description={t.passed.compare.submitFirst}
        actions={
          <>
            <Button kind="quiet" onClick={() => setAgreed(true)}>
              {t.passed.compare.anyway}
            </Button>
            <Button
              kind="primary"
              onClick={() => {
                close();
                submit();
              }}
            >
              {t.passed.compare.submit}
            </Button>
          </>
        }
      />
    );
  }

  return (
    <Dialog
      {...frame}
      title={t.solution.warnTitle}
      description={t.solution.warn}
      actions={
        <>
          <Button kind="quiet" onClick={() => setAgreed(true)}>
            {t.solution.show}
          </Button>
          {hasHints && (
            <Button
              onClick={() => {
                close();
                showPane("instructions");
                showGuide("hints");
              }}
            >
              {t.solution.hints}
            </Button>
          )}
          <Button kind="primary" onClick={close}>
            {t.solution.cancel}
          </Button>
        </>
      }
    >
      {!isStaticSite() && <p className={styles.note}>{t.solution.recorded}</p>}
    </Dialog>
  );
}

/** Asks the server each time that the dialog opens, because a pass or a release changes its answer. */
function useSolutions(
  isWanted: boolean,
  needsQuestion: boolean,
): [Fetched | "ask" | undefined, retry: () => void] {
  const { solutions } = useWorkspace().services;
  const load = useCallback(async (): Promise<Fetched | "ask"> => {
    const checked = needsQuestion ? await solutions.check() : { isWhole: false };
    if (checked && "refusal" in checked) return checked;
    // The files of a passed assignment are no view of the reference, so they need no question.
    const response = checked && (checked.isWhole === false ? await solutions.fetch() : "ask");
    if (!response) throw new Error("The solutions could not be fetched.");
    return response;
  }, [solutions, needsQuestion]);
  const { value, failure } = useLoaded(load, isWanted);
  return [failure ? "failed" : value, () => failure?.retry()];
}

function Contents({
  fetched,
  retry,
  isPassed,
}: {
  readonly fetched: Fetched | undefined;
  readonly retry: () => void;
  readonly isPassed: boolean;
}): ReactNode {
  const t = useWords();
  const { files, stages, activePath, taskPage, values, say } = useWorkspace();
  const selected = values.inspector?.test.result;
  const stage = selected?.failure ? selected.group : taskPage;
  const inEditor = useFiles(files);
  if (!fetched) {
    return (
      <p role="status" className={styles.note}>
        {t.solution.loading}
      </p>
    );
  }
  if (fetched === "failed") {
    return (
      <Notice tone="warn" role="alert">
        <p>{t.solution.failed}</p>
        <Button size="small" onClick={retry}>
          {t.solution.retry}
        </Button>
      </Notice>
    );
  }
  if ("refusal" in fetched) {
    return (
      <Notice tone="info" role="status">
        <p>{fetched.refusal}</p>
        {isPassed && <p>{t.passed.compare.withheld}</p>}
      </Notice>
    );
  }
  if (!isPassed || fetched.leftOut) {
    return (
      <>
        {fetched.leftOut && <Notice tone="info">{say(fetched.leftOut)}</Notice>}
        <Comparison
          same={t.solution.same}
          left={inEditor}
          right={fetched.translated ?? fetched.files}
          leftName={t.solution.yours}
          rightName={t.solution.reference}
          start={fetched.stageStarts?.[stage]}
        />
      </>
    );
  }
  // After a reset, or a pass from the command line, the editor lacks the code that passed.
  const { current, grade } = stages;
  const yours = current && grade?.verdict.isWholeLab ? grade.files : inEditor;
  return <SolutionBrowser yours={yours} solutions={fetched} firstPath={activePath} />;
}
