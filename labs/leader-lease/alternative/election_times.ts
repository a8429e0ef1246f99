import { jitterFactor, type ElectionTimes } from "./config";

export function validateTimes({ leaseDuration, renewDeadline, retryPeriod }: ElectionTimes): void {
  const rules: [holds: boolean, message: string][] = [
    [leaseDuration > renewDeadline, "leaseDuration must be greater than renewDeadline"],
    [
      renewDeadline > retryPeriod * jitterFactor,
      "renewDeadline must be greater than retryPeriod * jitterFactor",
    ],
    [retryPeriod > 0, "retryPeriod must be greater than 0"],
  ];
  for (const [holds, message] of rules) if (!holds) throw new RangeError(message);
}
