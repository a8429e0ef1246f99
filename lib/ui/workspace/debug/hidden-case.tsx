"use client";
import { type ReactNode, useCallback } from "react";
import type { TestTitle } from "@/lib/contract/lab";
import { fillCount } from "@/lib/i18n/fill-count";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { type Loaded, useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "../context";
import results from "../results/results.module.css";
import type { ReportView } from "../results/view";
import type { Refusal } from "../types";
import { useGradingWords, useWords } from "../words";

/** Whether the viewer may run the hidden tests. It is asked each time, because a pass or a release changes it. */
function useHiddenAccess(isWanted: boolean): Loaded<"open" | Refusal> {
  const { hiddenTests } = useWorkspace().services;
  const check = useCallback(async () => {
    const response = await hiddenTests?.check();
    if (!response) throw new Error("The server could not be reached.");
    return "refusal" in response ? response : ("open" as const);
  }, [hiddenTests]);
  return useLoaded(check, isWanted && hiddenTests !== undefined);
}

interface Props {
  readonly test: TestTitle;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Offers to run a hidden test that has failed on the server, or says why it is withheld. */
export function HiddenCase({ test, children }: Props): ReactNode {
  const t = useWords().debug;
  const { help } = useGradingWords().failure.hidden;
  const { services, partial } = useWorkspace();
  const { value: access, failure } = useHiddenAccess(true);
  const tools = services.hiddenTests?.tools;
  const show = () => partial.start({ title: test.title, tests: [test.id], kind: "hidden", tools });
  return (
    <>
      {typeof access === "object" && (
        <p>
          {help} {access.refusal}
        </p>
      )}
      {failure && <PartFailure retry={failure.retry} />}
      <div className={results.buttons}>
        {access === "open" && (
          <Button size="small" onClick={show}>
            {t.showHidden}
          </Button>
        )}
        {children}
      </div>
    </>
  );
}

/** Counts the tests that a browser's run leaves out. A guest cannot submit, so they can be run here too. */
export function HiddenTestsNote({ view }: { readonly view: ReportView }): ReactNode {
  const t = useWords();
  const { lab, services, partial } = useWorkspace();
  const done = view.groups.flatMap(({ id, state }) => (state === "done" ? id : []));
  const tests = lab.tests.flatMap(({ id, group, hidden }) =>
    hidden && done.includes(group) ? id : [],
  );
  const isOffered = tests.length > 0 && !view.firstFailure && !view.stop;
  const access = useHiddenAccess(isOffered).value;
  const title = { en: t.debug.hiddenTitle, zh: t.debug.hiddenTitle };
  const tools = services.hiddenTests?.tools;
  return (
    <p className={results.quiet}>
      {fillCount(t.results.hiddenMore, view.elsewhere)}{" "}
      {isOffered && access === "open" && (
        <button
          type="button"
          className={results.textButton}
          onClick={() => partial.start({ title, tests, kind: "hidden", tools })}
        >
          {t.debug.runHidden}
        </button>
      )}
    </p>
  );
}
