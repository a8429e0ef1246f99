import { expect, it } from "vitest";
import { OutputBuffer, type Printed } from "./output-buffer";

/** The output on a second screen, after some was printed on a first one and some on none. */
function secondScreenOf(buffer: OutputBuffer): Printed[] {
  const screen: Printed[] = [];
  buffer.attach(() => {});
  buffer.add([{ kind: "text", text: "shown" }]);
  buffer.attach(undefined);
  buffer.add([{ kind: "text", text: "held back" }]);
  buffer.attach((output) => screen.push(output));
  return screen;
}

it("gives a new screen only the output that was held back", () => {
  expect(secondScreenOf(new OutputBuffer())).toMatchObject([{ text: "held back" }]);
});

it("gives a new screen all output once, if it repeats", () => {
  expect(secondScreenOf(new OutputBuffer(true))).toMatchObject([
    { text: "shown" },
    { text: "held back" },
  ]);
});
