/** A seat is an entry of a class's roster. This file finds the seats that belong to a user. */
import type { Viewer } from "@/lib/auth/viewer";

/**
 * A query filter for the seats through which a class withholds solutions from the viewer. It
 * includes the classes that they have left or whose roster lists them, since they could join at any time.
 */
export const selectSeatsOf = ({ id, email }: Viewer) => ({
  OR: [{ userId: id }, { userId: null, role: "student", email }],
});
