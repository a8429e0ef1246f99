import { labsOf, missionsOf, readyLessons, type Course } from "@/lib/content";
import { difficulties, missionPath } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/home";
import type { Door } from "@/lib/ui/home/doors";

/** The lesson that shows the whole system. */
export const tour = "kubectl-apply";

/**
 * A door is a card on the home page that leads into the course: to a lesson, a mission or a lab. It
 * is left out if the course has none of that kind.
 */
export function doorsOf(course: Course, locale: Locale): Door[] {
  const text = messages[locale].doors;
  const lessons = readyLessons(course).filter(({ optional }) => !optional);
  const lesson = lessons.find(({ id }) => id === tour) ?? lessons[0];
  const [mission] = missionsOf(course)
    .filter(({ needsCode }) => !needsCode)
    .toSorted((a, b) => difficulties.indexOf(a.difficulty) - difficulties.indexOf(b.difficulty));
  const [lab] = labsOf(lessons);
  const doors: (Door | undefined)[] = [
    lesson && {
      kind: "understand",
      name: text.understand.name,
      text: text.understand.text,
      action: lesson.id === tour ? text.understand.tour : text.understand.first,
      size: text.minutes(lesson.minutes),
      href: `/${locale}/learn/${lesson.id}`,
    },
    mission && {
      kind: "fix",
      ...text.fix,
      size: text.minutes(mission.minutes),
      href: missionPath(locale, mission.id),
    },
    lab && {
      kind: "build",
      name: text.build.name,
      text: text.build.text,
      action: lab.title,
      size: text.stages(lab.stages.length),
      href: `/${locale}/labs/${lab.id}`,
    },
  ];
  return doors.filter((door) => door !== undefined);
}
