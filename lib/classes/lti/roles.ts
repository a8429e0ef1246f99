/** Decides a person's role in a class when they launch from an LMS. */
import { type ClassSite, rankOf, type Role, roleIn } from "../model/access";
import type { Launch } from "./claims";
import { platformOf } from "./platforms";
import { fetchRoster } from "./roster";

/**
 * The role that a launch gives. In two cases the launch is not enough, and the LMS course's roster
 * decides:
 * - After Moodle's "Switch role to Student", a teacher launches as a learner. The roster still
 *   lists them as a teacher, so they keep their role.
 * - Moodle's non-editing teachers launch as instructors, but its roster lists them as learners.
 *   They become assistants.
 *
 * @param seat their membership in the class, or null if the course has no class yet
 */
export async function confirmRole(
  site: ClassSite,
  launch: Launch,
  seat: { role: string } | null,
): Promise<Role> {
  const claimed = launch.role ?? "student";
  const wouldDemote = seat !== null && rankOf({ role: claimed }) < rankOf(seat);
  if (wouldDemote) {
    const isConfirmed = (await listedRole(site, launch)) === claimed;
    return isConfirmed ? claimed : roleIn(seat);
  }

  const wouldBecomeInstructor = claimed === "instructor" && seat?.role !== "instructor";
  const mayBeNonEditingTeacher = launch.product === "moodle" && wouldBecomeInstructor;
  if (!mayBeNonEditingTeacher) return claimed;
  const listed = await listedRole(site, launch);
  if (listed === "student") return "assistant";
  // If the roster is unreachable, the lower role is safer. A later launch can promote an assistant,
  // but would not check an instructor again. The exception is a course that has no class yet,
  // because only an instructor can create one.
  if (listed === "unreachable" && seat !== null) return "assistant";
  return claimed;
}

/** The person's role in the course's roster. Undefined if there is no roster, or it lacks them. */
async function listedRole(
  site: ClassSite,
  launch: Launch,
): Promise<Role | "unreachable" | undefined> {
  const { membersUrl } = launch.course;
  if (!membersUrl) return undefined;
  const platform = await platformOf(site.db, launch);
  // Signing in must not depend on the LMS's services. A roster import shows why they fail.
  const roster = await fetchRoster(site, platform, membersUrl).catch(() => null);
  if (!roster) return "unreachable";
  return roster.find(({ person }) => person.ltiUserId === launch.person.ltiUserId)?.role;
}
