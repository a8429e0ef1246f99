import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { deleteUser, erasePerson, roles, setDisabled, setEmail, setRole } from "@/lib/admin/users";
import { database } from "@/lib/db";
import { classSite } from "@/lib/site/classes";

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

export const DELETE = mutation(
  z.object({ erase: z.boolean().optional() }),
  async ({ viewer, body, param }) => {
    if (body.erase) await erasePerson(database(), viewer, param("id"));
    else await deleteUser(await classSite(), viewer, param("id"));
  },
);
