import { createNamer, type Namer } from "../basics/namesakes";
import { isStaff, type Membership, type Scope } from "./access";
import { loadMemberColumns, personColumns } from "./member-pages";

/**
 * Returns a function that gives a member's display name. For the staff, it adds a detail such as
 * the student ID when two members have the same name. Students never get such details.
 */
export async function loadNamer({ db }: Scope, me: Membership): Promise<Namer> {
  if (!isStaff(me)) return createNamer([]);
  // Removed members count too, because the history still names them.
  return createNamer(await loadMemberColumns(db, { classId: me.classId }, personColumns));
}
