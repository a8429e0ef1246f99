import { environment } from "@/lib/config";

/** Whether the site may run on several machines, which a rolling update replaces one by one. */
export function isOneOfMany(): boolean {
  const { database, ROLE } = environment();
  return database.provider === "postgresql" || ROLE !== "all";
}
