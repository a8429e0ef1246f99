import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { issueResetLink } from "@/lib/admin/users";
import { getLanguages } from "@/lib/content/languages";
import { database } from "@/lib/db";

export const POST = mutation(
  z.object({ mail: z.boolean().default(false) }),
  async ({ viewer, body, param }) => ({
    link: await issueResetLink(database(), viewer, param("id"), {
      ...body,
      languages: await getLanguages(),
    }),
  }),
);
