import { requireEditable } from "@/lib/classes/model/access";
import * as messages from "@/lib/i18n/messages/class-exams";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { ExamSetup } from "../_setup/setup";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].setup.title);

export default async function NewExamPage(props: PageProps<"id">) {
  const page = await openClass(props, "/exams/new");
  await hideIfForbidden(requireEditable(page.scope));
  const draft = {
    title: messages[page.locale].title,
    timeLimit: "60",
    needsRoomCode: true,
    times: [{ section: "", opens: "", closes: "" }],
  };
  return ExamSetup({ page, draft });
}
