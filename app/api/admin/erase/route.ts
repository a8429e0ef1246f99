import * as z from "zod";
import { eraseResults } from "@/lib/admin/users";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Erases what classes have kept of an account that is already deleted. */
export const POST = mutation(z.object({ email: z.string().max(1000) }), ({ viewer, body }) =>
  eraseResults(database(), viewer, body.email),
);
