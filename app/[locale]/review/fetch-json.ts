/** Rejects unless the server sends the file. */
export async function fetchJson<T>(url: string): Promise<T> {
  const response = await fetch(url, { signal: AbortSignal.timeout(60_000) });
  if (!response.ok) throw new Error(`${url} responded with status ${response.status}`);
  return (await response.json()) as T;
}
