/** Finds the roster entries that belong to a user. */
import type { Viewer } from "@/lib/auth/viewer";

/**
 * A query filter for the entries that count when deciding whether to withhold solutions from the
 * viewer. It includes their entries in classes that they have left, and unclaimed student entries with
 * their e-mail address. Otherwise they could read a solution first, and join the class afterward.
 */
export const selectEntriesOf = ({ id, email }: Viewer) => ({
  OR: [{ userId: id }, { userId: null, role: "student", email }],
});
