import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { findSelectedIds } from "@/lib/classes/model/item";
import { listReleasableWork } from "@/lib/classes/reports/releases";
import * as messages from "@/lib/i18n/messages/class-references";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../../_parts/classes.module.css";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import styles from "./release-notice.module.css";

interface Props {
  page: ClassPage;
  assignments: readonly Assignment[];
}

/** Offers the solutions of the work that is past due. Those that could still earn points start unchecked. */
export async function ReleaseNotice({ page, assignments }: Props): Promise<ReactNode> {
  const { locale, scope, editable } = page;
  const releasable = editable ? await listReleasableWork(scope, assignments) : [];
  if (releasable.length === 0) return null;

  const words = messages[locale].release;
  const hasParts = releasable.some(({ item }) => findSelectedIds(item) !== undefined);
  const separator = locale === "zh" ? "、" : ", ";
  return (
    <Notice tone="info" className={shared.block}>
      <div className={styles.summary}>
        <p>{words.pending(releasable.length)}</p>
        <ActionDialog
          {...page.action("release")}
          label={words.title}
          description={words.description}
          submit={words.label}
          look={{ size: "small" }}
        >
          {releasable.map(({ item, title, stillEarning }) => (
            <label key={item} className={classNames(shared.check, styles.work)}>
              <input
                type="checkbox"
                name="items[]"
                value={item}
                defaultChecked={stillEarning.length === 0}
              />
              <span>
                {title[locale]}
                <small>
                  {stillEarning.length > 0
                    ? words.stillEarning(stillEarning.join(separator))
                    : words.nobodyEarning}
                </small>
              </span>
            </label>
          ))}
          {hasParts && <p className={shared.note}>{words.parts}</p>}
        </ActionDialog>
      </div>
    </Notice>
  );
}
