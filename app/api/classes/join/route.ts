import * as z from "zod";
import { change } from "@/app/server/json-route";
import { joinClass } from "@/lib/classes/join";
import { database } from "@/lib/db";

export const POST = change(
  z.object({
    code: z.string().max(500),
    name: z.string().optional(),
    studentNumber: z.string().max(80).optional(),
  }),
  ({ viewer, body }) => joinClass(database(), viewer, body),
);
