"use client";
import { Terminal } from "lucide";
import type { ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { useValueWords } from "../values/use-value-words";
import type { GroupView } from "./view";

/** Opens the first passed test that printed something, because passed stages are folded. */
export function ShowOutput({ groups }: { readonly groups: readonly GroupView[] }): ReactNode {
  const words = useValueWords();
  const printing = groups
    .flatMap(({ tests }) => tests)
    .filter(({ status, hidden, result }) => status === "passed" && !hidden && result?.logs.length);
  const [first] = printing;
  if (!first) return null;
  return (
    <div>
      <Button size="small" onClick={() => revealTest(first.id)}>
        <Icon of={Terminal} /> {words.showOutput(printing.length)}
      </Button>
    </div>
  );
}

function revealTest(id: string): void {
  const row = document.querySelector(`#workspace-results [data-test="${CSS.escape(id)}"]`);
  if (!row) return;
  row.closest("details")?.setAttribute("open", "");
  row.querySelector("details")?.setAttribute("open", "");
  row.scrollIntoView({ block: "center" });
  row.querySelector("summary")?.focus();
}
