import type { SourceFiles } from "@/lib/contract/report";
import { call } from "@/lib/progress/client/http";

/** Fetches the texts of a lab's borrowed files. */
export async function fetchBorrowed(url: string): Promise<SourceFiles> {
  const response = await call<SourceFiles>((...args) => fetch(...args), "GET", url);
  if (response.kind !== "ok") throw new Error(`${url} could not be fetched.`);
  return response.value;
}
