import * as z from "zod";
import { change } from "@/app/server/json-route";
import { removePlatform, savePlatform } from "@/lib/classes/lti/platforms";
import { database } from "@/lib/db";

export const POST = change(z.unknown(), ({ viewer, body }) =>
  savePlatform(database(), viewer, body),
);

export const DELETE = change(z.object({ id: z.string().max(200) }), ({ viewer, body }) =>
  removePlatform(database(), viewer, body.id),
);
