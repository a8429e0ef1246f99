"use client";

import { useState } from "react";
import { copyText } from "@/lib/browser/copy-text";
import { Button } from "@/lib/ui/primitives/button";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";

export function CopyLink({
  url,
  label,
  copied,
  ...look
}: ButtonLook & { url: string; label: string; copied: string }) {
  const [worked, setWorked] = useState<boolean>();
  // If the browser refuses, the link can still be copied by hand.
  if (worked === false) {
    return (
      <code role="status" translate="no">
        {url}
      </code>
    );
  }
  return (
    <Button
      {...look}
      onClick={() => void copyText(url).then(setWorked)}
      onBlur={() => setWorked(undefined)}
    >
      <span aria-live="polite">{worked ? copied : label}</span>
    </Button>
  );
}
