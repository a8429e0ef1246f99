import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import * as missions from "@/lib/i18n/messages/class-missions";
import * as messages from "@/lib/i18n/messages/class-references";
import styles from "./classes.module.css";
import { Choice } from "./fields.client";
import type { ClassPage } from "./open-page";
import { optionsOf } from "./options";

/** The switch that withholds a solution, with the ways in which students can still reach it. */
export function WithholdField({
  page: { locale, has },
  assignment,
}: {
  page: ClassPage;
  assignment?: Assignment;
}): ReactNode {
  const t = messages[locale];
  return (
    <>
      <Choice
        name="withholdReference"
        label={t.label}
        options={optionsOf(t.choices)}
        defaultValue={String(assignment?.withholdReference ?? true)}
      />
      <p className={styles.note}>
        {assignment?.kind === "mission" || !has.labs ? missions[locale].withholdNote : t.limits}
      </p>
    </>
  );
}
