/** Keeps the planner's settings and due dates in its form's draft. */
import type { FormDraft } from "../../_parts/draft-storage";
import { useDraftField } from "../../_parts/use-draft";
import { createSettings, type Settings } from "./draft";
import type { Schedule } from "./sections";

export interface ScheduleState {
  readonly settings: Settings;
  readonly setSettings: (settings: Settings) => void;
  readonly canBeBySection: boolean;
  /** Whether each section has its own due day. */
  readonly isBySection: boolean;
  readonly setIsBySection: (isBySection: boolean) => void;
  /** One for each section, or else only one, for the section that the settings name. */
  readonly schedules: readonly Schedule[];
  readonly changeSchedule: (schedule: Schedule) => void;
}

/** @param start the suggested first day of the term */
export function useSchedules(
  draft: FormDraft,
  start: string,
  sections: readonly string[],
): ScheduleState {
  const defaults = createSettings(start);
  const [settings, setSettings] = useDraftField("settings", defaults, draft);
  const [dueDates, setDueDates] = useDraftField<Schedule["dueDates"]>("dueDates", {}, draft);
  const [wantsBySection, setIsBySection] = useDraftField<boolean>("bySection", false, draft);
  const [edited, setEdited] = useDraftField<Schedule[]>("schedules", [], draft);

  const canBeBySection = sections.length > 1;
  const isBySection = canBeBySection && wantsBySection;
  const { section, weekday, time } = settings;
  const common = { section, weekday, time, dueDates };
  const getSchedule = (name: string): Schedule =>
    edited.find((each) => each.section === name) ?? { ...common, section: name };
  const schedules = isBySection ? sections.map(getSchedule) : [common];

  function changeSchedule(schedule: Schedule): void {
    if (isBySection) {
      const others = edited.filter((each) => each.section !== schedule.section);
      setEdited([...others, schedule]);
    } else {
      setSettings({ ...settings, weekday: schedule.weekday, time: schedule.time });
      setDueDates(schedule.dueDates);
    }
  }

  return {
    settings,
    setSettings,
    canBeBySection,
    isBySection,
    setIsBySection,
    schedules,
    changeSchedule,
  };
}
