/** Whether a link leads to the computer on which it is opened, so that nobody else can use it. */
export function isLocalLink(url: string): boolean {
  const { hostname } = new URL(url);
  return /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}
