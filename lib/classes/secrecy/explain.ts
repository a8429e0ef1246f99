/** Tells a viewer why something is withheld, and what will open it. */
import type { Viewer } from "@/lib/auth/viewer";
import type { Locale } from "@/lib/i18n/locales";
import * as exams from "@/lib/i18n/messages/exam-refusals";
import * as messages from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import type { Hold, SubjectKind } from "./decide";

export function describeHold(
  { reason, audience }: Hold,
  kind: SubjectKind,
  viewer: Viewer | null,
  locale: Locale,
): string {
  const words = messages[locale];
  const ofLab = kind === "hidden-tests" ? words.hiddenTests : words.lab;
  const work = kind === "solution" || kind === "hidden-tests" ? ofLab : words.mission;
  const forGuest = (text: string): string => (viewer ? text : words.signIn(text));
  switch (reason) {
    case "never":
      return work.never;
    case "after-pass":
      return forGuest(work.afterPass);
    case "author":
      return forGuest(kind === "hidden-tests" ? ofLab.afterPass : words.author);
    case "author-tests":
      return words.hiddenTests.never;
    case "assigned":
      return audience.kind === "class" ? work.ownClass : forGuest(work.otherClass);
    case "exam-running":
      return kind === "answer" ? words.questionsInExam : words.missionsInExam;
    case "exam-ahead":
      return words.examAhead;
    case "sitting":
      if (kind === "help") return words.sittingHelp;
      return kind === "setup" ? words.sitting : words.sittingMission;
    case "withheld":
    case "open":
    case "make-up":
    case "absentee":
      return exams[locale].mission + exams[locale][reason];
  }
}

export function explainRefusal(hold: Hold, kind: SubjectKind, viewer: Viewer | null): Problem {
  const text = {
    en: describeHold(hold, kind, viewer, "en"),
    zh: describeHold(hold, kind, viewer, "zh"),
  };
  return new Problem("withheld", { hold: hold.reason }, text);
}
