import { isStaff, type Member } from "./access";

/**
 * Selects the comments that wait for a member: the staff's comments for a student, and students'
 * comments for the staff, who share one read mark.
 */
export function unreadBy(member: Member) {
  const { classId } = member;
  const byStudent = { memberships: { some: { classId, role: "student" } } };
  return isStaff(member)
    ? { readAt: null, member: { classId, removedAt: null }, author: byStudent }
    : { readAt: null, memberId: member.id, authorId: { not: member.userId ?? "" } };
}
