import * as z from "zod";
import { erasePerson } from "@/lib/admin/users";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Erases the person with this address, who need not have an account. */
export const POST = mutation(z.object({ email: z.string().max(1000) }), ({ viewer, body }) =>
  erasePerson(database(), viewer, body.email),
);
