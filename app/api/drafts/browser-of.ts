import { browserName } from "@/lib/progress";

/** The name of the browser that sent the request, such as "Firefox · Windows". */
export function browserOf(request: Pick<Request, "headers">): string {
  return browserName(request.headers.get("user-agent"));
}
