import * as z from "zod";
import { chooseMail } from "@/lib/classes/members/mail-choice";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

export const POST = mutation(z.object({ isOn: z.boolean() }), ({ viewer, body }) =>
  chooseMail(database(), viewer, body.isOn),
);
