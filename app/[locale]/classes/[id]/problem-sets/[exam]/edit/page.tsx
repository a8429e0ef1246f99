import * as messages from "@/lib/i18n/messages/class-problem-sets";
import { createTitleMetadata } from "../../../../_parts/open-page";

export { default } from "../../../exams/[exam]/edit/page";

export const generateMetadata = createTitleMetadata(
  (_t, locale) => messages[locale].setup.editTitle,
);
