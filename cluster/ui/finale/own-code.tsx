/** Shows the code that ran. The page has only the student's files, and never a reference. */
import type { ReactNode } from "react";
import { partOf } from "@/cluster/finale/outline";
import type { CodeLine, Stop } from "@/cluster/finale/protocol";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Listing } from "../why/source-view";
import { ownSources } from "./authorship";
import { useFinale } from "./context";
import styles from "./own-code.module.css";

function useOwnText({ lab, file }: CodeLine): string {
  const { running } = useFinale();
  return ownSources([lab], running?.files ?? {})[`${lab}/${file}`] ?? "";
}

interface DialogProps {
  readonly at: CodeLine;
  readonly onClose: () => void;
}

export function CodeDialog({ at, onClose }: DialogProps): ReactNode {
  const { outline, words, locale, labs } = useFinale();
  const text = useOwnText(at);
  const href = labs[at.lab]?.href;
  return (
    <Dialog
      open
      wide
      onOpenChange={onClose}
      title={words.subject.mine(partOf(outline, at.lab)!)}
      closeLabel={words.close}
      actions={href && <LinkButton href={href}>{words.openLab}</LinkButton>}
    >
      <Listing text={text} source={at} locale={locale} />
    </Dialog>
  );
}

/** The student's function that broke a rule or made a stop's last decision, if the window has room. The decision's button opens it too. */
export function CodeExcerpt({ stop }: { readonly stop: Stop }): ReactNode {
  const own = stop.decisions.filter((one) => one.line);
  const { lab = "", file = "", line = 0 } = own.find((one) => one.violation) ?? own.at(-1) ?? {};
  const at = { lab, file, line };
  const { locale } = useFinale();
  const text = useOwnText(at);
  if (!text) return null;
  return (
    <div className={styles.excerpt} inert>
      <Listing isExcerpt text={text} source={at} locale={locale} />
    </div>
  );
}
