import { requireEditable } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import * as messages from "@/lib/i18n/messages/class-problem-sets";
import {
  createTitleMetadata,
  hideIfForbidden,
  openClass,
  type PageProps,
} from "../../../_parts/open-page";
import { ExamSetup } from "../../exams/_setup/setup";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].setup.title);

export default async function NewProblemSetPage(props: PageProps<"id">) {
  const page = await openClass(props, "/problem-sets/new");
  await hideIfForbidden(requireEditable(page.scope));
  const earlier = (await listAssignments(page.scope)).filter(({ kind }) => kind === "problem-set");
  const draft = {
    title: `${messages[page.locale].title} ${new Set(earlier.map(({ item }) => item)).size + 1}`,
    timeLimit: "",
    needsRoomCode: false,
    times: [{ section: "", opens: "", closes: "" }],
    tries: "1",
    lateDays: "0",
    latePenalty: "10",
  };
  return ExamSetup({ page, draft });
}
