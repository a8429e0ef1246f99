/** Decides a person's role in a class when they launch from an LMS. */
import { Problem } from "@/lib/i18n/problem";
import { type ClassSite, rankOf, type Role, roleIn } from "../model/access";
import type { Launch } from "./claims";
import { reasonOf } from "./errors";
import { platformOf } from "./platforms";
import { fetchRoster } from "./roster";

/**
 * The role that a launch gives. In two cases the launch is not enough, and the LMS course's roster
 * decides:
 * - After Moodle's "Switch role to Student", a teacher launches as a learner. The roster still
 *   lists them as a teacher, so they keep their role.
 * - Moodle's non-editing teachers launch as instructors, but its roster lists them as learners.
 *   They become assistants. So does any teacher about whom the roster says nothing.
 *
 * @param entry their membership in the class
 */
export async function confirmRole(
  site: ClassSite,
  launch: Launch,
  entry: { role: string },
): Promise<Role> {
  const claimed = launch.role ?? "student";
  const wouldDemote = rankOf({ role: claimed }) < rankOf(entry);
  if (!wouldDemote && !mayBeNonEditing(launch)) return claimed;

  // Signing in must not depend on the LMS's services. A roster import shows why they fail.
  const listed = await listedRole(site, launch).catch(() => undefined);
  if (listed === claimed) return claimed;
  if (wouldDemote) return roleIn(entry);
  return listed === undefined && entry.role === "instructor" ? "instructor" : "assistant";
}

/** Whether the person may connect the course to a class, whose instructor they then are. */
export async function mayConnect(site: ClassSite, launch: Launch): Promise<boolean> {
  if (!mayBeNonEditing(launch)) return launch.role === "instructor";
  const listed = await listedRole(site, launch).catch((error: unknown) => {
    throw new Problem("lti-unreachable", { reason: reasonOf(error) });
  });
  // A roster does not list the LMS's admins.
  return listed === undefined || listed === "instructor";
}

const mayBeNonEditing = ({ product, role }: Launch): boolean =>
  product === "moodle" && role === "instructor";

/** The person's role in the course's roster. Undefined if there is no roster, or it lacks them. */
async function listedRole(site: ClassSite, launch: Launch): Promise<Role | undefined> {
  const { membersUrl } = launch.course;
  if (!membersUrl) return undefined;
  const roster = await fetchRoster(site, await platformOf(site.db, launch), membersUrl);
  return roster.find(({ person }) => person.ltiUserId === launch.person.ltiUserId)?.role;
}
