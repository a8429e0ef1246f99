import * as z from "zod";
import { changePassword, signInHere } from "@/lib/auth";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Changes the password and ends every session but this one, which gets a new cookie. */
export const POST = mutation(
  z.object({ current: z.string().max(1000).optional(), next: z.string().max(1000) }),
  async ({ viewer, body, request }) => {
    await changePassword(database(), viewer, body);
    await signInHere(database(), viewer, request.headers);
  },
);
