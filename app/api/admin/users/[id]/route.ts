import * as z from "zod";
import { change } from "@/app/server/json-route";
import { deleteUser, roles, setDisabled, setRole } from "@/lib/admin/users";
import { database } from "@/lib/db";

export const PATCH = change(
  z.union([z.strictObject({ role: z.enum(roles) }), z.strictObject({ disabled: z.boolean() })]),
  ({ viewer, body, param }) =>
    "role" in body
      ? setRole(database(), viewer, param("id"), body.role)
      : setDisabled(database(), viewer, param("id"), body.disabled),
);

export const DELETE = change(z.object({}), ({ viewer, param }) =>
  deleteUser(database(), viewer, param("id")),
);
