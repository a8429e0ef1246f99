import { expect, it } from "vitest";
import { messageTexts } from "./messages";

it("finds messages in exceptions, in the constants they name and in the calls of helpers", () => {
  const source = `
    const texts = { gone: "it is gone" };
    class Refusal extends Error {
      constructor(code) { super(texts[code]); }
    }
    class Child extends Parent {
      constructor() { super("not an exception"); }
    }
    function fail(line, problem) { throw new Error(\`line \${line}: \${problem}\`); }
    function read(name) {
      log("not thrown");
      if (!name) fail("some line", name === "" ? "empty name" : "no name");
      if (name > 1) throw new RpcError("NOT_FOUND", \`no \${name} in \${all.join(" and ")}\`);
      if (name > 2) throw newForbidden(name, "not allowed");
      throw new Error("not written yet: read");
    }`;
  expect(messageTexts(source)).toEqual([
    "it is gone",
    "line $1: $2",
    "some line",
    "empty name",
    "no name",
    "no $1 in $2",
    "not allowed",
  ]);
});
