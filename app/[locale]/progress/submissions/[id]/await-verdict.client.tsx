"use client";

import { useRouter } from "next/navigation";
import { useEffect, type ReactNode } from "react";
import { watchSubmission } from "@/lib/progress/client/submissions";

/** A placeholder for the report. It refreshes the page when grading ends or is delayed. */
export function AwaitVerdict({ id, children }: { id: string; children: ReactNode }) {
  const router = useRouter();
  useEffect(
    () =>
      watchSubmission(id, (submission) => {
        if (submission.state === "graded" || "delayed" in submission) router.refresh();
      }),
    [id, router],
  );
  return <p role="status">{children}</p>;
}
