import * as z from "zod";
import { publicMutation, json } from "@/lib/site/json-route";
import { clientAddress, signInHere } from "@/lib/auth";
import { requestReset, resetPassword } from "@/lib/auth/password-reset";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";
import { mailCourse } from "@/lib/site/identity";

const text = z.string().max(1000);

/** Mails a reset link. The answer is the same whether or not the address has an account. */
export const POST = publicMutation(z.object({ email: text }), async ({ body, request }) => {
  const address = clientAddress(request.headers);
  await requestReset(database(), body.email, address, environment(), await mailCourse());
  return json({}, 202);
});

/** Sets the password with a link's token, and signs in. */
export const PATCH = publicMutation(
  z.object({ token: text, password: text }),
  async ({ body, request }) => {
    const viewer = await resetPassword(database(), body.token, body.password);
    await signInHere(database(), viewer, request.headers);
  },
);
