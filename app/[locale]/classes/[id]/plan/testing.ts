/** Fixtures for the planner's tests. */
import { createSettings, type Settings } from "./draft";

/** A term that starts on a Monday, with work due on Sundays. */
export const termOf = (weeks: number, every = 1): Settings => ({
  ...createSettings("2099-01-05"),
  weeks: String(weeks),
  every: String(every),
});
