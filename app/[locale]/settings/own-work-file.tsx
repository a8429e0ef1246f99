import type { ReactNode } from "react";
import { courseHas, getCourse } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import { labsIn } from "@/lib/ui/progress/done";
import { progressModules } from "../_progress/account-done.server";
import { WorkFile } from "../progress/work-file.client";
import styles from "./own-work-file.module.css";

/** Offers an account the same file as the progress page does. */
export async function OwnWorkFile({ locale }: { readonly locale: Locale }): Promise<ReactNode> {
  const [course, modules] = await Promise.all([getCourse(locale), progressModules(locale)]);
  const labs = Object.fromEntries(labsIn(modules).map(({ id, title }) => [id, title]));
  return (
    <div className={styles.file}>
      <WorkFile locale={locale} has={courseHas(course)} hasAccount labs={labs} />
    </div>
  );
}
