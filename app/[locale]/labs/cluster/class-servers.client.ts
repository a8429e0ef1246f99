/** The routes of a class's missions and exams, as the cluster's pages use them. */
import type { AssignmentServer, Reply } from "@/cluster/ui/assigned/services";
import type { ExamServer } from "@/cluster/ui/exam/services";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { call } from "@/lib/progress/client/http";

async function request<T>(
  locale: Locale,
  method: "GET" | "POST" | "PUT" | "DELETE",
  url: string,
  body?: object,
): Promise<Reply<T>> {
  const response = await call<T>((...args) => fetch(...args), method, url, body, {
    patienceMs: 30_000,
  });
  if (response.kind === "ok") return response;
  if (response.kind === "offline") return "offline";
  const { code = "", message }: { code?: string; message?: Text } = response.body;
  // Without a message, the response is from a proxy that can't reach the server.
  if (!message) return "offline";
  const isTemporary = [401, 429].includes(response.status) || response.status >= 500;
  return { code, message: message[locale], isTemporary };
}

export function assignmentServer(url: string, locale: Locale): AssignmentServer {
  return {
    standing: () => request(locale, "GET", url),
    start: (key) => request(locale, "POST", url, { key }),
    save: (run) => request(locale, "PUT", url, run),
  };
}

export function examServer(url: string, locale: Locale): ExamServer {
  return {
    standing: () => request(locale, "GET", url),
    start: (roomCode) => request(locale, "POST", url, { roomCode }),
    save: (work) => request(locale, "PUT", url, work),
    discard: () => request(locale, "DELETE", url, {}),
    results: () => request(locale, "GET", `${url}/review`),
    task: (id) => assignmentServer(`${url}/tasks/${id}`, locale),
  };
}
