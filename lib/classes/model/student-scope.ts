import { viewerOf } from "@/lib/auth/viewer";
import { Problem } from "@/lib/i18n/problem";
import { type Membership, requireMember, requireStaff, requireStudent, type Scope } from "./access";

/** Lets the staff read their class's page with a student's rights. Use the result for nothing else. */
export async function loadStudentScope(
  staffScope: Scope,
  memberId: string,
): Promise<{ scope: Scope; me: Membership }> {
  await requireStaff(staffScope);
  const { student } = await requireStudent(staffScope, { id: memberId });
  const user = await staffScope.db.user.findUnique({ where: { id: student.userId ?? "" } });
  if (!user) throw new Problem("not-found");
  const scope = { ...staffScope, viewer: viewerOf(user) };
  return { scope, me: await requireMember(scope) };
}
