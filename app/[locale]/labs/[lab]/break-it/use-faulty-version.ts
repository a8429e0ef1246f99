"use client";
import { useCallback } from "react";
import type { Text } from "@/lib/contract/text";
import { call } from "@/lib/progress/client/http";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { FaultyVersion } from "./faulty-version";

export interface Refusal {
  readonly refusal: Text;
}

/** Undefined while there is no URL, and while it loads. */
export type Loaded = FaultyVersion | Refusal | "failed" | undefined;

export const isRefusal = (loaded: object | string | undefined): loaded is Refusal =>
  typeof loaded === "object" && "refusal" in loaded;

async function fetchVersion(url: string): Promise<FaultyVersion | Refusal> {
  const response = await call<FaultyVersion>((...args) => fetch(...args), "GET", url);
  if (response.kind === "ok") return response.value;
  const { code, message } = response.kind === "problem" ? response.body : {};
  if (code === "withheld") return { refusal: message as Text };
  throw new Error(`${url} could not be fetched.`);
}

export function useFaultyVersion(url: string | undefined): [Loaded, retry: () => void] {
  const { value, failure } = useLoaded(
    useCallback(async () => (url === undefined ? undefined : fetchVersion(url)), [url]),
  );
  return [failure ? "failed" : value, () => failure?.retry()];
}
