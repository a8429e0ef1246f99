/** Decides a person's role in a class when they launch from an LMS. */
import { type ClassSite, rankOf, type Role, roleIn } from "../model/access";
import type { Launch } from "./claims";
import { platformOf } from "./platforms";
import { fetchRoster } from "./roster";

/**
 * The role that a launch gives. In two cases the launch is not enough, and the course's roster decides:
 * - After Moodle's "Switch role to Student", a teacher launches as a learner. The roster is unchanged.
 * - Moodle's non-editing teachers launch as instructors. Its roster lists them as learners.
 *
 * @param seat their seat in the class, or null if the course has no class yet
 */
export async function confirmRole(
  site: ClassSite,
  launch: Launch,
  seat: { role: string } | null,
): Promise<Role> {
  const claimed = launch.role ?? "student";
  if (seat && rankOf({ role: claimed }) < rankOf(seat))
    return (await listedRole(site, launch)) === claimed ? claimed : roleIn(seat);
  if (launch.product !== "moodle" || claimed !== "instructor" || seat?.role === "instructor")
    return claimed;
  const listed = await listedRole(site, launch);
  // A later launch can still promote an assistant. Nothing would demote an instructor.
  return listed === "student" || (listed === "unreachable" && seat) ? "assistant" : claimed;
}

async function listedRole(
  site: ClassSite,
  launch: Launch,
): Promise<Role | "unreachable" | undefined> {
  const { membersUrl } = launch.course;
  if (!membersUrl) return undefined;
  // Signing in must not depend on the LMS's services. A roster import shows why they fail.
  const roster = await fetchRoster(site, await platformOf(site.db, launch), membersUrl).catch(
    () => null,
  );
  if (!roster) return "unreachable";
  return roster.find(({ person }) => person.ltiUserId === launch.person.ltiUserId)?.role;
}
