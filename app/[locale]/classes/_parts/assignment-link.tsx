import { type Assignment, linkTo } from "@/lib/classes/model/assignments";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { Link } from "@/lib/ui/primitives/link";

/** An assignment's title in a table. It links to the item's page, or says that the course no longer has it. */
export function AssignmentLink({ locale, assignment }: { locale: Locale; assignment: Assignment }) {
  const title = assignment.title[locale];
  if (!assignment.leftOut) return <Link href={`/${locale}${linkTo(assignment)}`}>{title}</Link>;
  return (
    <>
      {title}
      <small>{messages[locale].work.leftOut}</small>
    </>
  );
}
