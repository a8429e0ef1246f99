"use client";

import { useRouter } from "next/navigation";
import { useEffect } from "react";

/** Renders the page again when a file of the course changes on disk. */
export function ContentRefresh() {
  const router = useRouter();
  useEffect(() => {
    const changes = new EventSource("/api/dev/content");
    changes.addEventListener("change", () => router.refresh());
    return () => changes.close();
  }, [router]);
  return null;
}
