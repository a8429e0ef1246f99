/** Hands a text to the browser as a file. It needs neither the server nor storage. */
export function download(path: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text], { type: "text/plain;charset=utf-8" }));
  const link = Object.assign(document.createElement("a"), {
    href: url,
    download: path.split("/").at(-1),
  });
  link.click();
  // The browser has to begin before the address ends.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
