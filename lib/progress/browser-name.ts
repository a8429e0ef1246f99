// The first match wins. The order matters, because most User-Agent headers name other browsers too.
const browsers = [
  ["reconcile submit", /^reconcile\//],
  ["Edge", /\bEdgA?\/|\bEdgiOS\//],
  ["Opera", /\bOPR\//],
  ["Samsung Internet", /\bSamsungBrowser\//],
  ["Firefox", /\bFirefox\/|\bFxiOS\//],
  ["Chrome", /\bChrome\/|\bCriOS\//],
  ["Safari", /\bSafari\//],
] as const;
const systems = [
  ["iPhone", /\biPhone\b/],
  ["iPad", /\biPad\b/],
  ["Android", /\bAndroid\b/],
  ["ChromeOS", /\bCrOS\b/],
  ["Windows", /\bWindows\b/],
  ["Mac", /\bMacintosh\b/],
  ["Linux", /\bLinux\b/],
] as const;

/** Returns a name such as "Firefox · Windows" for a User-Agent header, or "" if it is unknown. */
export function browserName(userAgent: string | null): string {
  return [browsers, systems]
    .flatMap((names) => names.find(([, pattern]) => pattern.test(userAgent ?? ""))?.[0] ?? [])
    .join(" · ");
}
