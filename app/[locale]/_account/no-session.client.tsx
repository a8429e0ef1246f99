"use client";

import { useEffect } from "react";
import { currentSession, hasAccountChanged } from "@/lib/progress/client/page-owner";
import { noteSessionRefused } from "@/lib/progress/client/reader";

/** Belongs on a page that the server has rendered for a guest. The browser may not know yet that its session has ended. */
export function NoSession(): null {
  useEffect(() => {
    noteSessionRefused(currentSession());
    // A link has kept the account's document, which would now cover this page.
    if (hasAccountChanged()) location.reload();
  }, []);

  return null;
}
