"use client";
import { useCallback } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { getJson } from "@/lib/progress/client/http";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { WithheldFiles } from "@/lib/ui/workspace/types";

export async function fetchWithheld(lab: string): Promise<readonly string[]> {
  const response = await getJson<{ paths: string[] }>(`/api/labs/${lab}/withheld`);
  if (!response) throw new Error(`The withheld files of ${lab} could not be fetched.`);
  return response.paths;
}

/** @param guarded the files that stay hidden until the server has said which ones are withheld */
export function useWithheldFiles(lab: string, guarded: readonly string[]): WithheldFiles {
  const asksServer = guarded.length > 0 && !isStaticSite();
  const load = useCallback(() => fetchWithheld(lab), [lab]);
  const { value } = useLoaded(load, asksServer);
  return { paths: value ?? guarded, isKnown: !asksServer || value !== undefined };
}
