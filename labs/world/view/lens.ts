import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { frameLabel } from "./words";

/** The lens of a lab that has none of its own. It labels HTTP messages with their method or status. */
const lens: TraceLens = {
  message: (message, locale) =>
    typeof message === "object" && message !== null && "http" in message
      ? frameLabel(message, locale)
      : "",
};

export default lens;
