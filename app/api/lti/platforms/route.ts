import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { removePlatform, savePlatform } from "@/lib/classes/lti/platforms";
import { database } from "@/lib/db";

export const POST = mutation(z.unknown(), ({ viewer, body }) =>
  savePlatform(database(), viewer, body),
);

export const DELETE = mutation(z.object({ id: z.string().max(200) }), ({ viewer, body }) =>
  removePlatform(database(), viewer, body.id),
);
