import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { joinClass } from "@/lib/classes/members/join";
import { database } from "@/lib/db";

export const POST = mutation(
  z.object({
    code: z.string().max(500),
    name: z.string().optional(),
    studentNumber: z.string().max(80).optional(),
  }),
  ({ viewer, body }) => joinClass(database(), viewer, body),
);
