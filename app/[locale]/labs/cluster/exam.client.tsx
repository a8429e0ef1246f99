"use client";
import { type ReactNode, useEffect, useState } from "react";
import { AttemptAutosave } from "@/cluster/ui/assigned/attempt-autosave";
import { ExamPage, type ExamPageProps } from "@/cluster/ui/exam/exam-page";
import { AskDialog, type AskTarget } from "../../classes/_parts/ask-dialog.client";
import { assignmentServer, examServer } from "./class-servers.client";
import { createServices } from "./services.client";
import type { ClusterSetup } from "./setup.server";
import { createSourceServices } from "./source.client";
import { useClassRoute } from "./unsent-class-work.client";
import { WhyLinks } from "./why-links.client";

interface Props extends Pick<
  ExamPageProps,
  "locale" | "title" | "back" | "commentsHref" | "isProblemSet"
> {
  /** The exam's route. */
  readonly url: string;
  readonly setup: ClusterSetup;
  /** Set in a student's problem set. */
  readonly help?: { readonly ask: AskTarget; readonly notes: ReactNode } | undefined;
  /** The route and the storage that an exam of a single mission used before release 1.0. */
  readonly formerPage?: { readonly url: string; readonly owner: string } | undefined;
}

/** Sends the work that the former page left in this browser. Returns true once it has tried. */
function useFormerWork({ formerPage, locale }: Pick<Props, "formerPage" | "locale">): boolean {
  const [wasSent, setSent] = useState(false);
  const { url, owner } = formerPage ?? {};
  useEffect(() => {
    if (!url || !owner) return;
    const autosave = new AttemptAutosave(assignmentServer(url, locale), owner);
    autosave.recover();
    if (autosave.waiting.length > 0) void autosave.sync().then(() => setSent(true));
  }, [url, owner, locale]);
  return wasSent;
}

export function ExamClient({ setup, url, formerPage, help, ...props }: Props) {
  useClassRoute(url);
  const hasFormerWork = useFormerWork({ formerPage, locale: props.locale });
  const [stableProps] = useState(() => ({
    services: createServices(setup.urls),
    source: createSourceServices(setup.urls, setup.source, props.locale),
    server: examServer(url, props.locale),
  }));
  const renderHelp = (taskId: string): ReactNode =>
    help && (
      <>
        {help.notes}
        <AskDialog {...help.ask} values={{ ...help.ask.values, taskId }} about="task" />
      </>
    );
  return (
    <WhyLinks urls={setup.urls} locale={props.locale}>
      <ExamPage key={String(hasFormerWork)} {...props} {...stableProps} renderHelp={renderHelp} />
    </WhyLinks>
  );
}
