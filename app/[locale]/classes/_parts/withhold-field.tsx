import type { ReactNode } from "react";
import { linkedLabs } from "@/cluster/ui/parts";
import type { Assignment } from "@/lib/classes/model/assignments";
import { labItem } from "@/lib/classes/model/item";
import { labIdOf } from "@/lib/classes/model/kinds";
import * as missions from "@/lib/i18n/messages/class-missions";
import * as messages from "@/lib/i18n/messages/class-references";
import { allLabs } from "@/lib/site/labs";
import styles from "./classes.module.css";
import { Choice } from "./fields.client";
import type { ClassPage } from "./open-page";
import { optionsOf } from "./options";

/** The switch that withholds a reference, with the ways in which students can still reach it. */
export async function WithholdField({
  page: { locale, scope, has },
  assignment,
}: {
  page: ClassPage;
  assignment?: Assignment;
}): Promise<ReactNode> {
  const t = messages[locale];
  const lab = assignment && labIdOf(assignment);
  const labs = await allLabs();
  const later = labs.filter(
    ({ id, buildsOn }) => lab && buildsOn.includes(lab) && scope.catalog.items.has(labItem(id)),
  );
  const leaks = lab
    ? [
        later.length > 0 &&
          t.laterLabs(new Intl.ListFormat(locale).format(later.map(({ title }) => title[locale]))),
        linkedLabs.includes(lab) && t.cluster,
        labs.some(({ id, preview }) => id === lab && preview) && t.preview,
        t.figures,
      ]
    : [t.general];
  return (
    <>
      <Choice
        name="withholdReference"
        label={t.label}
        options={optionsOf(t.choices)}
        defaultValue={String(assignment?.withholdReference ?? true)}
      />
      <p className={styles.note}>
        {assignment?.kind === "mission" || !has.labs
          ? missions[locale].withholdNote
          : [t.limits, ...leaks].filter(Boolean).join(locale === "zh" ? "" : " ")}
      </p>
    </>
  );
}
