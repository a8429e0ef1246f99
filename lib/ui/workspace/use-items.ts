"use client";
import { useSyncExternalStore } from "react";
import { type ItemsState, noItems, type WorkItems } from "@/lib/contract/work-items";

export function useItems(items: WorkItems): ItemsState {
  return useSyncExternalStore(items.subscribe, items.state, () => noItems);
}
