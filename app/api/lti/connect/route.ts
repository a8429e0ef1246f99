import * as z from "zod";
import { classSite } from "@/lib/site/classes";
import { mutation } from "@/lib/site/json-route";
import { classSchema } from "@/lib/classes/members/classes";
import { connectCourse } from "@/lib/classes/lti/courses";

const ticket = z.string().max(200);

export const POST = mutation(
  z.union([z.object({ ticket, classId: z.string().max(200) }), classSchema.extend({ ticket })]),
  async ({ viewer, body }) => connectCourse(await classSite(), viewer, body),
);
