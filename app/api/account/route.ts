import * as z from "zod";
import { clientAddress, linkedProviders, signInHere, signUp, updateProfile } from "@/lib/auth";
import { deleteAccount } from "@/lib/classes/members/delete-account";
import { database } from "@/lib/db";
import { classSite } from "@/lib/site/classes";
import { mutation, publicMutation, json, query } from "@/lib/site/json-route";

const text = z.string().max(1000);

/** Signs up, and in. */
export const POST = publicMutation(
  z.object({
    email: text,
    password: text,
    name: text,
    locale: text.optional(),
    adminToken: text.optional(),
  }),
  async ({ body, request }) => {
    const viewer = await signUp(database(), body, clientAddress(request.headers));
    await signInHere(database(), viewer, request.headers);
    return json({ viewer }, 201);
  },
);

export const GET = query(async ({ viewer }) => ({
  viewer,
  linked: await linkedProviders(database(), viewer),
}));

export const PATCH = mutation(
  z.object({ name: text.optional(), locale: z.enum(["en", "zh"]).optional() }),
  async ({ viewer, body }) => ({ viewer: await updateProfile(database(), viewer, body) }),
);

/** Deletes the account and its data. Its classes keep their results. */
export const DELETE = mutation(z.object({ password: text.optional() }), async ({ viewer, body }) =>
  deleteAccount(await classSite(), viewer, body),
);
