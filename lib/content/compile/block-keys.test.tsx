import type { ReactElement } from "react";
import { expect, test } from "vitest";
import { withBlockKeys } from "./block-keys";

const keysWith = (added?: ReactElement) => {
  const text = (
    <>
      <h2 id="a">A</h2>
      {added}
      <p>First.</p>
      <details />
      <p>First.</p>
    </>
  );
  return (withBlockKeys(text, {}) as (ReactElement | undefined)[]).map((block) => block?.key);
};

test("a new paragraph leaves the keys of the blocks below it as they were", () => {
  const keys = keysWith(<p>New.</p>);
  expect(keys.slice(2)).toEqual(keysWith().slice(2));
  expect(new Set(keys).size).toBe(5);
});
