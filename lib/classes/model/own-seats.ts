/** A seat is an entry of a class's roster. This file finds the seats that belong to a user. */
import type { Viewer } from "@/lib/auth/viewer";

/**
 * A query filter for the seats that count when deciding whether to withhold solutions from the
 * viewer. It includes their seats in classes that they have left, and unclaimed student seats with
 * their e-mail address. Otherwise they could read a solution first, and join the class afterward.
 */
export const selectSeatsOf = ({ id, email }: Viewer) => ({
  OR: [{ userId: id }, { userId: null, role: "student", email }],
});
