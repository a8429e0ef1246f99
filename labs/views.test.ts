import { expect, test } from "vitest";
import { messageWord } from "@/lib/ui/trace-viewer/words/describe-event";
import { lensOf } from "./views";

test("a lab without a lens has labels for HTTP, and the viewer's own for other messages", async () => {
  const lens = await lensOf("a-lab-of-another-course");
  const messages = [
    { http: "request", id: 1, request: { method: "PUT", url: "/pods/a" } },
    { http: "response", id: 1, status: 409 },
    { type: "Vote", status: "granted" },
  ];
  expect(messages.map((each) => messageWord(each, "en", lens))).toEqual([
    "PUT /pods/a",
    "409",
    "Vote",
  ]);
});
