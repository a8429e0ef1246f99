"use client";
import { type ReactNode, useEffect, useState } from "react";
import { breakItPath, testFile } from "@/lib/contract/break-it";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { Locale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import type { EditorSetup, WorkspaceLab } from "@/lib/ui/workspace/types";
import type { WorkspaceInput } from "@/lib/ui/workspace/use-workspace-value";
import { Workspace } from "@/lib/ui/workspace/workspace";
import { createServices } from "../services.client";
import { useReaderInput } from "../use-reader-input.client";

export interface BreakItWorkspaceProps extends Pick<
  WorkspaceInput,
  "next" | "trackStep" | "position"
> {
  readonly lab: WorkspaceLab;
  /** The id of the lab whose component has the bug. */
  readonly parentId: string;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
  readonly setup: EditorSetup;
  readonly locale: Locale;
  /** The next steps, once the bug is exposed. */
  readonly afterChallenge: ReactNode;
  /** The instructions. */
  readonly children: ReactNode;
}

/** A lab's services, except that a submission has only the test, and that no mistakes are known. */
export function breakItServices(
  options: Parameters<typeof createServices>[0],
): ReturnType<typeof createServices> {
  const services = createServices(options);
  const { submissions, debugging } = services;
  return {
    ...services,
    debugging: { ...debugging, knownMistakes: () => Promise.resolve([]) },
    submissions: {
      ...submissions,
      submit: (files, ...run) => submissions.submit({ [testFile]: files[testFile] ?? "" }, ...run),
    },
  };
}

/** The labs' workspace, with the faulty version as its given files. */
export function BreakItWorkspace(props: BreakItWorkspaceProps): ReactNode {
  const { parentId, grader, setup, locale, children } = props;
  // The workspace needs one object for its whole life. The parent changes the key for other files.
  const [lab] = useState(props.lab);
  const [services] = useState(() => breakItServices({ lab, grader, locale }));
  const reader = useReaderInput(lab.id, locale, breakItPath(parentId));
  useEffect(() => services.start(), [services]);
  const hints = breakIt[locale].hints.map(({ title, text }) => ({ title, body: <p>{text}</p> }));
  return (
    <Workspace
      lab={lab}
      services={services}
      setup={setup}
      {...reader}
      next={props.next}
      trackStep={props.trackStep}
      position={props.position}
      afterChallenge={props.afterChallenge}
      guide={{ instructions: children, hints }}
    />
  );
}
