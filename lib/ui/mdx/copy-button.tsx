"use client";

import { useEffect, useState } from "react";
import { copyText } from "@/lib/browser/copy-text";

/** Copies `text`, or else the whole code block around it. The label announces the result. */
export function CopyButton({
  copy,
  copied,
  failed,
  className,
  text,
}: {
  copy: string;
  copied: string;
  failed: string;
  className?: string;
  text?: string | undefined;
}) {
  const [outcome, setOutcome] = useState<"none" | "copied" | "failed">("none");
  useEffect(() => {
    if (outcome === "none") return;
    const timer = setTimeout(() => setOutcome("none"), 2000);
    return () => clearTimeout(timer);
  }, [outcome]);
  const onClick = async (block: Element | null) => {
    setOutcome(
      (await copyText(text ?? block?.querySelector("pre")?.textContent ?? ""))
        ? "copied"
        : "failed",
    );
  };
  return (
    <button
      type="button"
      className={className}
      onClick={(event) => void onClick(event.currentTarget.closest("[data-code]"))}
    >
      <span aria-live="polite">{{ none: copy, copied, failed }[outcome]}</span>
    </button>
  );
}
