/** Hands a text or a blob to the browser as a file. It needs neither the server nor storage. */
export function download(path: string, content: string | Blob): void {
  const type = typeof content === "string" ? "text/plain;charset=utf-8" : content.type;
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = Object.assign(document.createElement("a"), {
    href: url,
    download: path.split("/").at(-1),
  });
  link.click();
  // The URL must stay valid until the browser has started the download.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
