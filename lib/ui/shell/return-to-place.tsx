"use client";

import { usePathname } from "next/navigation";
import { useLayoutEffect, useRef } from "react";
import { type NavigationKind, keepPlace } from "./reading-place";

export function documentArrival(): NavigationKind {
  const [entry] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return entry?.type === "back_forward" ? "history" : entry?.type === "reload" ? "reload" : "link";
}

/** After Back, Forward or a reload, opens the folds that were open and shows the same text. */
export function ReturnToPlace() {
  const pathname = usePathname();
  const isFirstPage = useRef(true);
  const returnedTo = useRef<string>(undefined);
  useLayoutEffect(() => {
    const note = () => (returnedTo.current = location.pathname);
    // The router may render the page in its own listener, so this one has to run first.
    addEventListener("popstate", note, true);
    return () => removeEventListener("popstate", note, true);
  }, []);
  useLayoutEffect(() => {
    const later = returnedTo.current === location.pathname ? "history" : "link";
    const arrival = isFirstPage.current ? documentArrival() : later;
    isFirstPage.current = false;
    returnedTo.current = undefined;
    return keepPlace(arrival);
  }, [pathname]);
  return null;
}
