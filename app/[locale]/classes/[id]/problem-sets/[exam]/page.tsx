import * as messages from "@/lib/i18n/messages/class-problem-sets";
import { createTitleMetadata, openSignedIn, type PageProps } from "../../../_parts/open-page";
import ExamPage from "../../exams/[exam]/page";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].title);

/** A problem set has the pages of an exam. A guest returns to this address after signing in. */
export default async function ProblemSetPage(props: PageProps<"id" | "exam">) {
  const { id, exam } = await props.params;
  await openSignedIn(props, `/${id}/problem-sets/${exam}`);
  return ExamPage(props);
}
