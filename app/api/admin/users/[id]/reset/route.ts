import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { issueResetLink } from "@/lib/admin/users";
import { database } from "@/lib/db";
import { mailCourse } from "@/lib/site/identity";

export const POST = mutation(
  z.object({ mail: z.boolean().default(false) }),
  async ({ viewer, body, param }) => ({
    link: await issueResetLink(database(), viewer, param("id"), {
      ...body,
      course: await mailCourse(),
    }),
  }),
);
