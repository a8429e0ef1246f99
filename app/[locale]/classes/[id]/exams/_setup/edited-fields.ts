/**
 * Keeps an exam's edits in the form's draft. Each value and each section's time is a field of its
 * own, so that a restored draft shows today's values for all that were not edited.
 */
import type { DraftFields } from "../../../_parts/draft-storage";
import type { DraftTime, ExamFormState } from "./draft";

/** Only the edited fields are set. */
interface Edits extends Partial<Omit<ExamFormState, "times" | "tasks">> {
  readonly sections?: readonly string[];
  /** Null if the tasks follow the selected modules again. */
  readonly tasks?: ExamFormState["tasks"] | null;
}

const nameTime = (section: string): string => `time ${section}`;

const listSections = (times: readonly DraftTime[]): string[] => times.map(({ section }) => section);

/** The form without the edits. A draft of releases 1.1 to 1.5 has the whole form in one field. */
const readUnedited = (initial: ExamFormState, fields: DraftFields): ExamFormState =>
  (fields["exam"] as ExamFormState | undefined) ?? initial;

function findTime(initial: ExamFormState, fields: DraftFields, section: string): DraftTime {
  const { times } = readUnedited(initial, fields);
  const edited = fields[nameTime(section)] as DraftTime | undefined;
  const unedited = times.find((time) => time.section === section);
  return edited ?? unedited ?? { section, opens: "", closes: "" };
}

export function applyEdits(initial: ExamFormState, fields: DraftFields): ExamFormState {
  const unedited = readUnedited(initial, fields);
  const edits: Edits = fields;
  const sections = edits.sections ?? listSections(unedited.times);
  return {
    title: edits.title ?? unedited.title,
    timeLimit: edits.timeLimit ?? unedited.timeLimit,
    needsRoomCode: edits.needsRoomCode ?? unedited.needsRoomCode,
    tries: edits.tries ?? unedited.tries,
    lateDays: edits.lateDays ?? unedited.lateDays,
    latePenalty: edits.latePenalty ?? unedited.latePenalty,
    times: sections.map((section) => findTime(initial, fields, section)),
    tasks: edits.tasks === null ? undefined : (edits.tasks ?? unedited.tasks),
  };
}

/** Lists the draft's fields that a change sets, each with its new value. */
export function listEdits(
  initial: ExamFormState,
  fields: DraftFields,
  { times, ...values }: Partial<ExamFormState>,
): [name: string, value: unknown][] {
  const edits = Object.entries(values).map(([name, value]): [string, unknown] => [
    name,
    value ?? null,
  ]);
  if (!times) return edits;

  const sections = listSections(times);
  const sectionsBefore = listSections(applyEdits(initial, fields).times);
  if (JSON.stringify(sections) !== JSON.stringify(sectionsBefore))
    edits.push(["sections", sections]);

  for (const time of times) {
    const { opens, closes } = findTime(initial, fields, time.section);
    if (time.opens !== opens || time.closes !== closes) edits.push([nameTime(time.section), time]);
  }
  return edits;
}
