"use client";

import { call } from "@/lib/progress/client/http";
import type { FormResult } from "@/lib/ui/account/use-form";
import { isProblemCode } from "./sign-in.client";

/** Sends a change to the account's routes. Hashing a password can take a while where many sign up at once. */
export async function send<Value>(
  method: "POST" | "PATCH" | "DELETE",
  path: string,
  body: object,
  onAnswer?: (body: Value) => void,
): Promise<FormResult> {
  const answer = await call<Value>(fetch, method, path, body, { patienceMs: 120_000 });
  if (answer.kind === "ok") {
    onAnswer?.(answer.value);
    return { ok: true };
  }
  if (answer.kind === "offline") return { ok: false, problem: "offline" };
  const { code } = answer.body;
  return { ok: false, problem: isProblemCode(code) ? code : "internal" };
}
