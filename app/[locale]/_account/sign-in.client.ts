"use client";

import type { ProblemCode } from "@/lib/i18n/problem";
import * as errors from "@/lib/i18n/messages/errors";
import type { FormResult } from "@/lib/ui/account/use-form";
import { isSignedIn, postToAuth } from "./auth-routes.client";

export function isProblemCode(code: unknown): code is ProblemCode {
  return typeof code === "string" && Object.hasOwn(errors.en, code);
}

/** Signs in with e-mail and password. The session is a cookie; nothing is returned but whether it worked. */
export async function signInWithPassword(email: string, password: string): Promise<FormResult> {
  const url = await postToAuth("callback/credentials", { email, password });
  const error = url?.searchParams.get("error") ?? null;
  if (error !== null) return { ok: false, problem: isProblemCode(error) ? error : "internal" };
  return url ? confirmSession() : { ok: false, problem: "cookie-refused" };
}

/** After an answer that signs in: whether it did. A browser may keep no cookies. */
export async function confirmSession(): Promise<FormResult> {
  return (await isSignedIn()) ? { ok: true } : { ok: false, problem: "cookie-refused" };
}

/** Leads to another provider, and from there back to `returnTo`. Returns only where that cannot work. */
export async function signInWith(provider: string, returnTo: string): Promise<FormResult> {
  const url = await postToAuth(`signin/${provider}`, {
    callbackUrl: new URL(returnTo, location.href).href,
  });
  if (!url) return { ok: false, problem: "cookie-refused" };
  location.assign(url);
  return { ok: true };
}
