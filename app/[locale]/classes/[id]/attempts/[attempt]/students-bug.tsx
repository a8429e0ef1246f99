import type { ReactNode } from "react";
import { findMemberBug } from "@/lib/classes/work/break-it";
import { breakItPath } from "@/lib/contract/break-it";
import * as breakIt from "@/lib/i18n/messages/break-it";
import { findChosenBreakIt } from "@/lib/site/break-it";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "../../../_parts/classes.module.css";
import type { ClassPage } from "../../../_parts/open-page";

interface Props {
  readonly page: ClassPage;
  readonly memberId: string;
  /** The id that the attempt was submitted under. */
  readonly lab: string;
}

/** For the staff, beside an attempt at "Break it": the bug that the student has to expose. */
export async function StudentsBug({ page, memberId, lab }: Props): Promise<ReactNode> {
  const { locale, scope } = page;
  const exercise = page.staff ? (await findChosenBreakIt(lab))?.exercise : undefined;
  if (!exercise) return null;
  const drawn = await findMemberBug(scope, memberId, exercise.lab);
  const bug = exercise.bugs.find(({ number }) => number === drawn);
  if (!bug) return null;
  const words = breakIt[locale].staff;
  return (
    <Notice tone="info" title={words.bug(bug.number)} className={styles.block}>
      <p>{inlineMarkup(bug.debrief[locale])}</p>
      <Link href={`/${locale}${breakItPath(exercise.lab, bug.number)}`}>{words.open}</Link>
    </Notice>
  );
}
