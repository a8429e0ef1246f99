import type { Simulation, StoryEvent } from "@/lib/sim";
import { isFailedCheck, maxLineLength, maxStoryLines, type NamedEvent } from "../../contract/story";
import { toText } from "../../contract/text";

/**
 * Asks a failed run's narrator for its events. The result always fits the host's schema, because a
 * rejected event would count as tampering.
 */
export function listNamedEvents(sim: Simulation): NamedEvent[] {
  const { narrator, failure } = sim;
  if (!narrator) return [];

  // No check has found an exception, so its causes tell that story.
  const last = failure && sim.event(failure.event);
  if (last?.kind === "error" && !isFailedCheck(last)) return [];

  // A story of the run's beginning alone could be untrue.
  const { events, truncated } = sim.trace();
  if (truncated) return [];

  try {
    const named = narrator(events).filter(isWellFormed);
    return shorten(named).map(toNamedEvent);
  } catch {
    // A narrator reads messages and states from the student's code, which may have any shape.
    return [];
  }
}

function isWellFormed(event: StoryEvent | undefined): event is StoryEvent {
  if (!event || !Number.isFinite(event.time) || event.time < 0) return false;
  return event.id === undefined ? event.text !== undefined : Number.isSafeInteger(event.id);
}

/** The first event sets the scene, and the last ones are the closest to the failure. */
function shorten(events: readonly StoryEvent[]): readonly StoryEvent[] {
  if (events.length <= maxStoryLines) return events;
  return [...events.slice(0, 1), ...events.slice(1 - maxStoryLines)];
}

function toNamedEvent({ id, time, process, text }: StoryEvent): NamedEvent {
  const event = { ...(id !== undefined && { id }), time, process: clip(process) };
  if (text === undefined) return event;

  const { en, zh } = toText(text);
  return { ...event, text: { en: clip(en), zh: clip(zh) } };
}

function clip(value: unknown): string {
  const text = String(value);
  return text.length > maxLineLength ? `${text.slice(0, maxLineLength - 1)}…` : text;
}
