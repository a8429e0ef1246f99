/** Lets the student run their current drafts in place of their finished code. */
import { FilePenLine } from "lucide";
import { useState, type ReactNode } from "react";
import { sameFiles } from "@/lib/contract/report";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import type { OwnParts } from "../store/services";
import { useFinale } from "./context";
import type { Drafts } from "./services";
import styles from "./stop-panel.module.css";

export function withDrafts(finished: OwnParts, { own, files }: Drafts): OwnParts {
  const origins = Object.fromEntries(Object.keys(own).map((lab) => [lab, "draft" as const]));
  return {
    ...finished,
    own: { ...finished.own, ...own },
    files: { ...finished.files, ...files },
    origins: { ...finished.origins, ...origins },
  };
}

/** Whether the drafts differ from those of the current run. Only that is worth discarding the run for. */
export function haveDraftsChanged(running: Drafts | undefined, drafts: Drafts): boolean {
  const { files = {}, errors = [] } = running ?? {};
  const labs = Object.keys({ ...files, ...drafts.files });
  const haveErrorsChanged = JSON.stringify(errors) !== JSON.stringify(drafts.errors);
  return haveErrorsChanged || labs.some((lab) => !sameFiles(files[lab], drafts.files[lab]));
}

interface ButtonProps {
  readonly onUnchanged: () => void;
  readonly onFailure: () => void;
}

/** Reads the drafts again each time, because the lab may be open in another tab. */
export function RunDraftButton({ onUnchanged, onFailure }: ButtonProps): ReactNode {
  const { words, found, runDrafts } = useFinale();
  const [isBusy, setBusy] = useState(false);
  async function run(): Promise<void> {
    setBusy(true);
    try {
      if (!(await runDrafts())) onUnchanged();
    } catch {
      onFailure();
    }
    setBusy(false);
  }
  return (
    <Button size="small" busy={isBusy} aria-disabled={!found} onClick={() => found && void run()}>
      {!isBusy && <Icon of={FilePenLine} size={15} />} {words.draft.run}
    </Button>
  );
}

/** Says which drafts run, and why the others don't. */
export function DraftNotice({ drafts }: { readonly drafts: Drafts }): ReactNode {
  const { words: all, locale, labs, runFinished } = useFinale();
  const words = all.draft;
  const titleOf = (lab: string): string => labs[lab]?.title ?? lab;
  const running = Object.keys(drafts.own).map(titleOf);
  return (
    <>
      {drafts.errors.map(({ lab, at, message }) => (
        <Notice key={lab} tone="fail" title={words.notCompiled(titleOf(lab))}>
          <p>
            {at && <code translate="no">{`${at.file}:${at.line}`}</code>}{" "}
            {inlineMarkup(message[locale])} <Link href={labs[lab]!.href}>{all.openLab}</Link>
          </p>
        </Notice>
      ))}
      {running.length > 0 && (
        <Notice tone="info" title={words.running(running)}>
          <p>{inlineMarkup(words.explanation)}</p>
          <div className={styles.actions}>
            <Button size="small" onClick={runFinished}>
              {words.back}
            </Button>
          </div>
        </Notice>
      )}
    </>
  );
}
