import { expect, it, onTestFinished, vi } from "vitest";
import { environment } from "@/lib/config";
import { reportUrl } from "./report-url";

vi.stubEnv("NEXTAUTH_URL", "https://learn.example.org");

const course = { report: "https://example.org/issues/new?title={title}" };
const linkOf = (of: object) => reportUrl(of as never, "Pods & $&", "/en/learn/pods");

it("leads to the course's address, and nowhere if it has none", () => {
  expect(linkOf(course)).toBe("https://example.org/issues/new?title=Pods%20%26%20%24%26");
  expect(linkOf({})).toBeUndefined();
});

it("prefers REPORT_URL, and fills in the title and the page's public URL", () => {
  Object.assign(environment(), {
    REPORT_URL: "mailto:help@example.org?subject={title}&body={page}",
  });
  onTestFinished(() => void Object.assign(environment(), { REPORT_URL: undefined }));
  expect(Object.fromEntries(new URL(linkOf(course)!).searchParams)).toEqual({
    subject: "Pods & $&",
    body: "https://learn.example.org/en/learn/pods",
  });
});
