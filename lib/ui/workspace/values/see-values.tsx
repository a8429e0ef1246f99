"use client";
import { type ReactNode, useEffect } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "../context";
import { useDebugTools } from "../debug/context";
import { useValueWords } from "./use-value-words";

/** Opens a visible test's values. It is part of the test's open details, so it selects the test. */
export function SeeValues({ test }: { readonly test: string }): ReactNode {
  const words = useValueWords();
  const { select, show } = useWorkspace().values;
  const { shown: run } = useDebugTools();
  useEffect(() => run && select({ test, run }), [select, test, run]);
  if (!run) return null;
  return (
    <Button size="small" onClick={() => show(undefined, { test, run })}>
      {words.seeValues}
    </Button>
  );
}
