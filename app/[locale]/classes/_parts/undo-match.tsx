import type { ReactNode } from "react";
import type { Named } from "@/lib/classes/basics/namesakes";
import * as messages from "@/lib/i18n/messages/class-matches";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";

/** The button that takes a roster entry away from its account. */
export function UndoMatch({ page, member }: { page: ClassPage; member: Named }): ReactNode {
  const words = messages[page.locale];
  return (
    <ActionDialog
      {...page.action("undo-match", { memberId: member.id })}
      label={words.undo}
      subject={page.nameOf(member)}
      description={words.undoText}
    />
  );
}
