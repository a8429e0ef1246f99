import type { Prisma, Queryable } from "@/lib/db";
import { takeTurns } from "../basics/take-turns";
import type { Member } from "./access";

/** The columns that say who a member is. */
export const personColumns = {
  id: true,
  name: true,
  email: true,
  studentNumber: true,
  section: true,
} as const;

const pageSize = 1_000;

/**
 * Loads some columns of any number of a class's members, in the order of their ids. It reads them in
 * pages, because Prisma blocks the event loop while it converts a result.
 */
export async function loadMemberColumns<Column extends keyof Member>(
  db: Queryable,
  where: Prisma.ClassMemberWhereInput & { classId: string },
  columns: Record<Column | "id", true>,
): Promise<Pick<Member, Column | "id">[]> {
  const select: Prisma.ClassMemberSelectScalar = columns;
  const members: Member[] = [];
  for (;;) {
    const page = await db.classMember.findMany({
      where: { ...where, id: { gt: members.at(-1)?.id } },
      select,
      orderBy: { id: "asc" },
      take: pageSize,
    });
    members.push(...page);
    if (page.length < pageSize) return members;
    await takeTurns();
  }
}
