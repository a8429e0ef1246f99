import type { Clock, HttpResponse } from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { isTrue } from "../../apiserver/handlers/options";
import type { LogLine } from "../shell-runtime";

/** The log of one run of a container. */
export interface LogSource {
  /** `dropped` counts the earlier lines that are no longer kept. */
  read(): { lines: readonly LogLine[]; dropped: number; hasEnded: boolean };
  /** Called before each further read. It resolves to false if the container is gone. */
  refresh(): Promise<boolean>;
}

/** Streams a log as the URL's parameters ask: `follow`, `tailLines`, `sinceSeconds` and `timestamps`. */
export function logResponse(url: string, clock: Clock, source: LogSource): HttpResponse {
  const { query } = queryOf(url);
  const isSet = (flag: string) => isTrue(query.get(flag));
  const since = clock.now() - Number(query.get("sinceSeconds") ?? Infinity) * 1_000;
  const start = source.read();
  let sent = start.dropped + start.lines.length - Number(query.get("tailLines") ?? Infinity);
  let isOver = false;
  const read = async () => {
    while (!isOver) {
      const log = source.read();
      const lines = log.lines
        .slice(Math.max(0, sent - log.dropped))
        .filter(([time]) => time >= since);
      sent = log.dropped + log.lines.length;
      isOver = !isSet("follow") || log.hasEnded;
      if (lines.length > 0) {
        return lines
          .map(([time, text]) => `${isSet("timestamps") ? `${timestamp(time)} ` : ""}${text}\n`)
          .join("");
      }
      if (isOver) break;
      await clock.sleep(250);
      if (!(await source.refresh())) isOver = true;
    }
    return undefined;
  };
  return {
    status: 200,
    headers: { "content-type": "text/plain" },
    body: { read, close: () => void (isOver = true) },
  };
}
