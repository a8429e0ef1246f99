/** Prints the object that `--json` gives in place of a report. */
export function printJsonError(code: string, message: string): void {
  console.log(
    JSON.stringify({ version: 1, verdict: "error", tests: [], error: { code, message } }),
  );
}
