import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { joinClass } from "@/lib/classes/members/join";
import { classSite } from "@/lib/site/classes";

export const POST = mutation(
  z.object({
    code: z.string().max(500),
    name: z.string().optional(),
    studentNumber: z.string().max(80).optional(),
    section: z.string().max(80).optional(),
  }),
  async ({ viewer, body }) => joinClass(await classSite(), viewer, body),
);
