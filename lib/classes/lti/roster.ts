/** Imports a course's members from an LMS, through LTI Names and Role Provisioning Services 2.0. */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { type ClassSite, requireEditable, type Role, type Scope } from "../model/access";
import { repairAccount } from "./accounts";
import { type LmsPerson, personOf, profileSchema, roleOf, scopes } from "./claims";
import { openService } from "./client";
import { chosenCourses, type CourseChoice } from "./connections";
import { reasonOf } from "./errors";
import type { Platform } from "./platforms";
import { enrollPerson } from "./roster-entries";

const pageSchema = z.object({
  members: z.array(
    profileSchema.extend({
      user_id: z.coerce.string(),
      roles: z.array(z.string()),
      status: z.string().nullish(),
      lis_person_sourcedid: z.string().nullish(),
    }),
  ),
});

/** The course's active students and staff. */
export async function fetchRoster(
  site: ClassSite,
  platform: Platform,
  url: string,
): Promise<{ person: LmsPerson; role: Role }[]> {
  const pages = await openService(site, platform, scopes.roster).pages(
    url,
    "application/vnd.ims.lti-nrps.v2.membershipcontainer+json",
  );
  return pages
    .flatMap((page) => pageSchema.parse(page).members)
    .flatMap((member) => {
      const role = roleOf(member.roles);
      const status = member.status ?? "Active";
      if (role === null || status !== "Active") return [];
      return { person: personOf(member.user_id, member, member.lis_person_sourcedid), role };
    });
}

/** Adds each course's members to the class, and matches those who are already in it. */
export async function importMembers(scope: Scope, choice: CourseChoice): Promise<void> {
  const { db } = scope;
  await requireEditable(scope);
  for (const course of await chosenCourses(scope, choice)) {
    if (!course.membersUrl) throw new Problem("lti-no-service");
    const roster = await fetchRoster(scope, course.platform, course.membersUrl).catch(
      (error: unknown) => {
        throw new Problem("lti-unreachable", { reason: reasonOf(error) });
      },
    );
    const courseId = course.id;
    const enrolled = await db.ltiEnrollment.findMany({ where: { courseId } });
    const listedIds = new Set<string>();
    for (const { person, role } of roster) {
      await repairAccount(db, course.platform, person);
      const entry = await enrollPerson(scope, course, person, role);
      listedIds.add(entry.id);
    }
    // People who have dropped the LMS course stay in the class. Only their enrollment in the course
    // is deleted, so that we stop sending scores that the LMS would refuse.
    const dropped = enrolled.filter(({ memberId }) => !listedIds.has(memberId));
    for (const { memberId } of dropped)
      await db.ltiEnrollment.deleteMany({ where: { courseId, memberId } });
  }
}
