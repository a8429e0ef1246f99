"use client";

/** Lets the fields of an assignment's dialog follow the item that is chosen. */
import { createContext, type ReactNode, useContext } from "react";
import { type ItemKind, parseItem } from "@/lib/classes/model/item";
import { Choice, Input } from "./fields.client";
import type { Option } from "./options";
import { useDraftField } from "./use-draft";

const TermsContext = createContext<[string, (item: string) => void]>(["", () => {}]);

export function Terms(props: { item: string; children: ReactNode }) {
  const state = useDraftField<string>("terms", props.item);
  return <TermsContext value={state}>{props.children}</TermsContext>;
}

function useKind(): ItemKind {
  const [item] = useContext(TermsContext);
  return parseItem(item).kind;
}

export function OnlyFor({ kinds, children }: { kinds: readonly ItemKind[]; children: ReactNode }) {
  const kind = useKind();
  return kinds.includes(kind) && children;
}

export function ItemChoice(props: { label: string; options: readonly Option[] }) {
  const [item, choose] = useContext(TermsContext);
  return (
    <Choice {...props} name="item" value={item} onChange={({ target }) => choose(target.value)} />
  );
}

interface OpensProps {
  label: string;
  note: string;
  hints: Readonly<Record<"listed" | "mission", string>>;
  zone: string;
  defaultValue: string;
}

export function OpensInput({ hints, zone, ...input }: OpensProps): ReactNode {
  const kind = useKind();
  const hint = hints[kind === "mission" ? kind : "listed"];
  return <Input {...input} name="opens" type="datetime-local" hint={`${hint} ${zone}`} />;
}
