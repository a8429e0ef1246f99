import * as z from "zod";
import { change } from "@/app/server/json-route";
import { issueResetLink } from "@/lib/admin/users";
import { database } from "@/lib/db";

export const POST = change(
  z.object({ mail: z.boolean().default(false) }),
  async ({ viewer, body, param }) => ({
    link: await issueResetLink(database(), viewer, param("id"), body),
  }),
);
