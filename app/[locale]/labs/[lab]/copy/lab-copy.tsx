import type { ReactNode } from "react";
import type { Viewer } from "@/lib/auth";
import { getLabTexts } from "@/lib/content";
import { parseBreakItId } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { allStages } from "@/lib/contract/open-problem";
import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as breakIt from "@/lib/i18n/messages/break-it";
import { Problem } from "@/lib/i18n/problem";
import { breakItOf } from "@/lib/site/break-it";
import { admitToBreakIt } from "@/lib/site/break-it-access";
import { findHiddenRefusal } from "@/lib/site/hidden-tests";
import { findOfferedLab } from "@/lib/site/labs";
import { mainId } from "@/lib/ui/shell/skip-link";
import { WordsProvider } from "@/lib/ui/workspace/words";
import { faultyVersion } from "../break-it/faulty-version";
import { fileUrl } from "../break-it/files";
import { removeFiles } from "../break-it/scope";
import { editorSetup } from "../editor-setup.server";
import { LabText } from "../lab-text";
import styles from "../lab.module.css";
import { borrowedUrl, solutionUrl } from "../solution-url";
import { type CopyHelp, CopyWorkspace, type CopyWorkspaceProps } from "./copy-workspace.client";
import { describeRunner } from "./hidden-runner";

/** A student's code, and the run to repeat with it. */
export interface CopiedCode {
  /** The id under which it is submitted. */
  readonly lab: string;
  readonly files: SourceFiles;
  readonly test: string | undefined;
  readonly seed: number;
}

interface Copy extends CopiedCode, CopyHelp {
  /** In "Break it", the number of the student's bug. */
  readonly bug: number | undefined;
}

type LabProps = Pick<CopyWorkspaceProps, "lab" | "grader" | "setup" | "guide" | "urls">;

/** A page with the workspace and a copy of some code. Undefined if the viewer cannot have its lab. */
export async function renderLabCopy(
  viewer: Viewer,
  locale: Locale,
  copy: Copy,
): Promise<ReactNode> {
  const { lab: id, bug, files, test, seed, ...help } = copy;
  const exercise = parseBreakItId(id);
  const lab = await findOfferedLab(exercise?.lab ?? id, locale);
  if (!lab) return undefined;
  const props = await (exercise ? loadBreakIt(viewer, lab, bug, locale) : loadLab(lab, locale));
  if (!props) return undefined;

  const isHidden = props.lab.tests.some((each) => each.id === test && each.hidden);
  const refusal = isHidden ? await findHiddenRefusal(viewer, lab) : undefined;
  return (
    <main id={mainId} tabIndex={-1} className={styles.page}>
      <WordsProvider
        locale={locale}
        workspace={messages[locale].workspace}
        grading={messages[locale].grading}
      >
        <CopyWorkspace
          {...props}
          locale={locale}
          files={files}
          copy={{ seed, test: refusal ? undefined : test }}
          help={help}
          refusal={refusal?.text[locale]}
        />
      </WordsProvider>
    </main>
  );
}

async function loadLab(lab: LabManifest, locale: Locale): Promise<LabProps> {
  const texts = await getLabTexts(lab.id, locale);
  const task = texts?.ok ? texts.value.instructions : null;
  const instructions = task && <LabText text={task} locale={locale} stages={allStages(lab)} />;
  return {
    ...(await describeRunner(lab, locale)),
    setup: await editorSetup(locale, lab),
    guide: { instructions, hints: [] },
    urls: { solutionUrl: solutionUrl(locale, lab.id), borrowedUrl: borrowedUrl(locale, lab) },
  };
}

/** The faulty version shows the lab's solution, which another class may withhold from the viewer. */
async function loadBreakIt(
  viewer: Viewer,
  lab: LabManifest,
  number: number | undefined,
  locale: Locale,
): Promise<LabProps | undefined> {
  const exercise = await breakItOf(lab);
  const bug = exercise?.bugs.find((each) => each.number === number);
  if (!exercise || !bug) return undefined;
  const admission = await admitToBreakIt(viewer, exercise, bug).catch((error: unknown) => {
    if (!(error instanceof Problem)) throw error;
  });
  if (!admission) return undefined;
  const { grader } = await describeRunner(lab, locale);
  return {
    lab: removeFiles(faultyVersion(exercise, bug, true, locale).lab, admission.hiddenFiles),
    grader: { ...grader, bundleUrl: fileUrl(locale, lab.id, "bundle") },
    setup: await editorSetup(locale),
    guide: { instructions: <p>{breakIt[locale].lead}</p>, hints: [] },
    urls: {},
  };
}
