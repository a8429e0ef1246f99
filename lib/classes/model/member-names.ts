import { createNamer, type Namer } from "../basics/namesakes";
import { isStaff, type Membership, type Scope } from "./access";

/** Names the class's members for the viewer. Students get no details about their classmates. */
export async function loadNamer({ db }: Scope, me: Membership): Promise<Namer> {
  if (!isStaff(me)) return createNamer([]);
  // Removed members count too, because the history still names them.
  const members = await db.classMember.findMany({
    where: { classId: me.classId },
    select: { id: true, name: true, studentNumber: true, email: true, section: true },
  });
  return createNamer(members);
}
