import { expect, test } from "vitest";
import { renderer } from "./render";

// The first size is just below Node's buffer size, and above it with the headers.
test.each([65_000, 1_000_000])("a site that writes %i bytes need not wait", async (size) => {
  let hadRoom;
  const render = renderer(async (_request, response) => {
    response.setHeader("link", "x".repeat(1000));
    response.flushHeaders();
    hadRoom = response.write(Buffer.alloc(size));
    response.end();
  });
  expect((await render("/", { host: "localhost" })).body).toHaveLength(size);
  expect(hadRoom).toBe(true);
});
