import type { Delay } from "../network/options";
import type { Fault } from "./fault";

/** One line a fault, for terminals and logs: `120–450 ms: crash n2`. */
export function formatFaults(faults: readonly Fault[]): string {
  return faults.map(formatFault).join("\n");
}

function formatFault(fault: Fault): string {
  const what = describeFault(fault);
  if (fault.for > 0) return `${fault.at}–${fault.at + fault.for} ms: ${what}`;
  return `${fault.at} ms: ${what}, ${fault.kind === "crash" ? "and restart it at once" : "for an instant"}`;
}

/** A fault without its times: `crash n2`. */
export function describeFault(fault: Fault): string {
  switch (fault.kind) {
    case "crash":
      if (fault.afterSends === undefined) return `crash ${fault.process}`;
      return `crash ${fault.process} directly after it sends ${fault.afterSends === 1 ? "a message" : `${fault.afterSends} messages`}`;
    case "pause":
      return `pause ${fault.process}`;
    case "partition":
      return `partition ${fault.from.join(" ")} ${fault.oneWay ? "→" : "↔"} ${fault.to.join(" ")}`;
    case "clock":
      return `clock of ${fault.process}: skew ${fault.skew ?? 0} ms, drift ${((fault.drift ?? 0) * 100).toFixed(1)} %`;
    case "network": {
      const { from = "all", to = "all", delay, loss, duplicate, reorder } = fault;
      const chances = Object.entries({ loss, duplicate, reorder }).flatMap(([name, chance]) =>
        chance ? [`${name} ${(chance * 100).toFixed(0)} %`] : [],
      );
      return [
        `network ${from} → ${to}`,
        ...chances,
        ...(delay === undefined ? [] : [`delay ${delayText(delay)}`]),
      ].join(", ");
    }
  }
}

function delayText(delay: Delay): string {
  return typeof delay === "number"
    ? `${delay} ms`
    : `${delay.min}–${delay.max} ms${delay.kind === "tail" ? " (tail)" : ""}`;
}
