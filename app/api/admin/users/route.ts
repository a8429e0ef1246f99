import * as z from "zod";
import { change, json } from "@/app/server/json-route";
import { createUser } from "@/lib/admin/users";
import { database } from "@/lib/db";

const text = z.string().max(1000);

export const POST = change(z.object({ email: text, name: text }), async ({ viewer, body }) =>
  json({ user: await createUser(database(), viewer, body) }, 201),
);
