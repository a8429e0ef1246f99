import type { ReactNode } from "react";
import { listSections } from "@/lib/classes/actions/members";
import * as exams from "@/lib/i18n/messages/class-exams";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as plan from "@/lib/i18n/messages/class-plan";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import shared from "../../_parts/classes.module.css";
import { Choice } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import { TermsFields } from "../../_parts/terms-fields";
import { ColumnFields } from "./column-fields.client";
import styles from "./toolbar.module.css";

interface Props {
  page: ClassPage;
  /** Whether the class has no assignments. */
  isEmpty: boolean;
}

const quiet = { kind: "quiet", size: "small" } as const;

/** The four ways to give students work, followed by the tools that an instructor needs less often. */
export async function Toolbar({ page, isEmpty }: Props): Promise<ReactNode> {
  const { t, locale, scope, base } = page;
  const note = (
    <p className={shared.note}>{isEmpty ? t.assignments.none : t.zone(page.me.class.timeZone)}</p>
  );
  if (!page.editable) return note;
  const { column, weights } = marking[locale];
  const sections = await listSections(scope);
  const sectionChoice = sections.length > 0 && (
    <Choice
      name="section"
      label={t.person.section}
      options={["", ...sections].map((value) => ({ value, label: value || t.table.allSections }))}
    />
  );

  return (
    <>
      <div className={styles.toolbar}>
        <div className={styles.main}>
          <LinkButton kind="primary" href={`${base}/plan`}>
            {plan[locale].title}
          </LinkButton>
          <ActionDialog
            {...page.action("assign")}
            label={t.assignments.add}
            submit={t.assignments.submit}
          >
            <TermsFields page={page} sections={sections} />
          </ActionDialog>
          <LinkButton href={`${base}/problem-sets/new`}>
            {problemSets[locale].setup.title}
          </LinkButton>
          <LinkButton href={`${base}/exams/new`}>{exams[locale].setup.title}</LinkButton>
        </div>
        <div className={styles.tools}>
          <ActionDialog
            {...page.action("add-column")}
            label={column.add}
            description={column.addText}
            submit={column.submit}
            look={quiet}
          >
            <ColumnFields locale={locale} zoneHint={t.zone(page.me.class.timeZone)}>
              {sectionChoice}
            </ColumnFields>
          </ActionDialog>
          <LinkButton {...quiet} href={`${base}/weights`}>
            {weights.title}
          </LinkButton>
          {!isEmpty && (
            <LinkButton {...quiet} href={`${base}/extend`}>
              {grades[locale].extend.title}
            </LinkButton>
          )}
        </div>
      </div>
      {note}
    </>
  );
}
