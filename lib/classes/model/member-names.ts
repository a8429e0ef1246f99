import { createNamer, type Namer } from "../basics/namesakes";
import { isStaff, type Membership, type Scope } from "./access";

/**
 * Returns a function that gives a member's display name. For the staff, it adds a detail such as
 * the student ID when two members have the same name. Students never get such details.
 */
export async function loadNamer({ db }: Scope, me: Membership): Promise<Namer> {
  if (!isStaff(me)) return createNamer([]);
  // Removed members count too, because the history still names them.
  const members = await db.classMember.findMany({
    where: { classId: me.classId },
    select: { id: true, name: true, studentNumber: true, email: true, section: true },
  });
  return createNamer(members);
}
