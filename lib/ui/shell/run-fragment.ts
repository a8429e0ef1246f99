/** A shared run stays in the browser. In a query or a cookie, it would exceed a proxy's limits. */
import { linkPrefix } from "@/lib/contract/run-link";

/** This page's fragment if it holds a run, and otherwise "". */
export const runFragment = (): string =>
  location.hash.startsWith(linkPrefix) ? location.hash : "";
