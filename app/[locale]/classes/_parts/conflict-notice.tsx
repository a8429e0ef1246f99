import type { ReactNode } from "react";
import type { Conflict, Edit } from "@/lib/classes/model/edits";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-forms";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./conflict-notice.module.css";

interface Props {
  locale: Locale;
  text: string;
  conflict: Conflict;
  onDecide: (decision: Edit["decision"]) => void;
}

/** Shows the values that somebody else has stored, and asks whether to replace them. */
export function ConflictNotice({ locale, text, conflict, onDecide }: Props): ReactNode {
  const words = messages[locale].conflict;
  return (
    <Notice tone="warn">
      {text}
      <ul className={styles.values}>
        {conflict.theirs.map((value, index) => (
          <li key={index}>{value[locale]}</li>
        ))}
      </ul>
      {words.others}
      <div className={styles.choice}>
        {(["mine", "theirs"] as const).map((keep) => (
          <Button
            key={keep}
            size="small"
            onClick={() => onDecide({ conflictId: conflict.id, keep })}
          >
            {words[keep]}
          </Button>
        ))}
      </div>
    </Notice>
  );
}
