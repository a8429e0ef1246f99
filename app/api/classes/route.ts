import { mutation, json } from "@/lib/site/json-route";
import { classSchema, createClass } from "@/lib/classes/members/classes";
import { database } from "@/lib/db";

export const POST = mutation(classSchema, async ({ viewer, body }) =>
  json(await createClass(database(), viewer, body), 201),
);
