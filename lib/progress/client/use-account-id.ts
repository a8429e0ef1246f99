"use client";

import { useSyncExternalStore } from "react";
import { pageOwner } from "./page-owner";
import { currentReader, watchReader } from "./reader";

function readAccountId(): string | undefined {
  const { viewer } = currentReader();
  return viewer === undefined ? (pageOwner() ?? undefined) : viewer?.id;
}

/** The id of the signed-in user. Unlike the reader's `viewer`, it does not wait for the server. */
export function useAccountId(): string | undefined {
  return useSyncExternalStore(watchReader, readAccountId, () => undefined);
}
