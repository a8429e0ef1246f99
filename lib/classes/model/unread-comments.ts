import { isStaff, type Member } from "./access";
import { entriesThatAre } from "./entry-status";

/**
 * A query filter for the comments that a member has not read. A student gets the staff's comments
 * to them. The staff get the students' comments, and once one of them has read a comment, it counts
 * as read for all of them.
 */
export function unreadBy(member: Member) {
  const { classId } = member;
  const byStudent = { memberships: { some: { classId, role: "student" } } };
  return isStaff(member)
    ? { readAt: null, member: { classId, ...entriesThatAre.present }, author: byStudent }
    : { readAt: null, memberId: member.id, authorId: { not: member.userId ?? "" } };
}
