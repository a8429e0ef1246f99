import type { WorkItems } from "@/lib/contract/work-items";
import { openRecords } from "../reader-records";
import { StoredItems } from "./stored-items";

/** The items of the page's owner. */
export const pageItems: WorkItems = new StoredItems(openRecords);
