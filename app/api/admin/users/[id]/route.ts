import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { deleteUser, roles, setDisabled, setRole } from "@/lib/admin/users";
import { database } from "@/lib/db";

export const PATCH = mutation(
  z.union([z.strictObject({ role: z.enum(roles) }), z.strictObject({ disabled: z.boolean() })]),
  ({ viewer, body, param }) =>
    "role" in body
      ? setRole(database(), viewer, param("id"), body.role)
      : setDisabled(database(), viewer, param("id"), body.disabled),
);

export const DELETE = mutation(z.object({}), ({ viewer, param }) =>
  deleteUser(database(), viewer, param("id")),
);
