import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { deleteUser, roles, setDisabled, setEmail, setRole } from "@/lib/admin/users";
import { database } from "@/lib/db";

export const PATCH = mutation(
  z.union([
    z.strictObject({ role: z.enum(roles) }),
    z.strictObject({ email: z.string().max(1000) }),
    z.strictObject({ disabled: z.boolean() }),
  ]),
  async ({ viewer, body, param }) => {
    if ("role" in body) await setRole(database(), viewer, param("id"), body.role);
    else if ("email" in body) await setEmail(database(), viewer, param("id"), body.email);
    else await setDisabled(database(), viewer, param("id"), body.disabled);
  },
);

export const DELETE = mutation(z.object({}), ({ viewer, param }) =>
  deleteUser(database(), viewer, param("id")),
);
