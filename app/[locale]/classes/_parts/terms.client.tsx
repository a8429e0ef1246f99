"use client";

/** Lets the fields of an assignment's dialog follow the item that is chosen. */
import { createContext, type ReactNode, useContext } from "react";
import { type ItemKind, parseItem } from "@/lib/classes/model/item";
import { useDraftField } from "./use-draft";

export const TermsContext = createContext<[string, (item: string) => void]>(["", () => {}]);

export function Terms(props: { item: string; children: ReactNode }) {
  const state = useDraftField<string>("terms", props.item);
  return <TermsContext value={state}>{props.children}</TermsContext>;
}

export function useKind(): ItemKind {
  const [item] = useContext(TermsContext);
  return parseItem(item).kind;
}

export function OnlyFor({ kinds, children }: { kinds: readonly ItemKind[]; children: ReactNode }) {
  const kind = useKind();
  return kinds.includes(kind) && children;
}
