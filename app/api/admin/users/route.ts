import * as z from "zod";
import { mutation, json } from "@/lib/site/json-route";
import { createUser } from "@/lib/admin/users";
import { database } from "@/lib/db";

const text = z.string().max(1000);

export const POST = mutation(z.object({ email: text, name: text }), async ({ viewer, body }) =>
  json({ user: await createUser(database(), viewer, body) }, 201),
);
