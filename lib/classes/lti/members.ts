/** Names and Role Provisioning Services 2.0. */
import * as z from "zod";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { type Member, requireEditable, type Scope } from "../access";
import { newInviteCode } from "../members/codes";
import { type Launch, profileOf, profileSchema, roleOf, spec } from "./claims";
import { openService, reasonOf } from "./client";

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

/**
 * Finds or makes the seat of a person whom the LMS names.
 * @param userId their account, if they have launched. The seat is then free or their own.
 */
export async function seatFor(
  db: Database,
  classId: string,
  person: Launch["person"],
  role: string,
  userId?: string,
): Promise<Member> {
  const { ltiUserId, email, studentNumber } = person;
  const available = (seat: Member) => !userId || seat.userId === null || seat.userId === userId;
  const known = await db.classMember.findUnique({
    where: { classId_ltiUserId: { classId, ltiUserId } },
  });
  if (known && available(known)) return known;
  // A launch proves who someone is; a matching address or number only suggested it.
  if (known)
    await db.classMember.update({
      where: { id: known.id },
      data: { ltiUserId: null, ltiScores: "{}" },
    });
  for (const key of [
    userId && { userId },
    email && { email, role },
    studentNumber && { studentNumber, role },
  ]) {
    const seat =
      key && (await db.classMember.findFirst({ where: { classId, ltiUserId: null, ...key } }));
    if (seat && available(seat))
      return db.classMember.update({ where: { id: seat.id }, data: { ltiUserId } });
  }
  return db.classMember.upsert({
    where: { classId_ltiUserId: { classId, ltiUserId } },
    create: { classId, ...person, role, inviteCode: newInviteCode() },
    update: { ltiUserId },
  });
}

/** Adds the course's active members to the class, and matches those who are already in it. */
export async function importMembers(scope: Scope): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const course = await scope.db.ltiCourse.findUnique({
    where: { classId },
    include: { platform: true },
  });
  if (!course?.membersUrl) throw new Problem("lti-no-service");
  const members = await openService(
    scope,
    course.platform,
    `${spec}/lti-nrps/scope/contextmembership.readonly`,
  )
    .pages(course.membersUrl, "application/vnd.ims.lti-nrps.v2.membershipcontainer+json")
    .then((pages) => pages.flatMap((page) => pageSchema.parse(page).members))
    .catch((error: unknown) => {
      throw new Problem("lti-unreachable", { reason: reasonOf(error) });
    });
  for (const member of members) {
    const role = roleOf(member.roles);
    if (!role || (member.status ?? "Active") !== "Active") continue;
    const person = {
      ...profileOf(member.user_id, member),
      ltiUserId: member.user_id,
      studentNumber: member.lis_person_sourcedid?.slice(0, 80) ?? "",
    };
    await seatFor(scope.db, classId, person, role);
  }
}
