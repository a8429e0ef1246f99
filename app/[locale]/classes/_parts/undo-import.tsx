import type { ReactNode } from "react";
import { findImport } from "@/lib/classes/reports/mark-imports";
import * as messages from "@/lib/i18n/messages/mark-import";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";

interface Props {
  page: ClassPage;
  /** One import, or the latest one of a column. */
  which: Parameters<typeof findImport>[1];
  size?: ButtonLook["size"];
}

/** The button that undoes an import of scores, if the viewer may do that. */
export async function UndoImport({ page, which, size = "medium" }: Props): Promise<ReactNode> {
  const found = await findImport(page.scope, which);
  if (!found?.canUndo) return null;
  const { changeId, column, createdAt } = found;
  const words = messages[page.locale];
  return (
    <ActionDialog
      // After an undo, the column's button is for the import before, and needs a new form.
      key={changeId}
      {...page.action("undo-import", { assignmentId: column.id, changeId })}
      label={words.undo}
      subject={`${column.title[page.locale]} · ${page.time(createdAt)}`}
      description={words.undoText}
      look={{ kind: "secondary", size }}
    />
  );
}
