import { expect, test } from "vitest";
import { chooseEncoding } from "./encoding";

test.each([
  [undefined, "identity"],
  ["", "identity"],
  ["gzip, deflate, br, zstd", "br"],
  ["gzip, deflate", "gzip"],
  ["GZIP", "gzip"],
  ["br;q=0.5, gzip;q=0.9", "gzip"],
  ["br; q=0, gzip; q=0", "identity"],
  ["*", "br"],
  ["*;q=0", "identity"],
  ["identity, gzip;q=0.2", "identity"],
  ["deflate, zstd", "identity"],
  ["gzip;q=nonsense", "identity"],
  [",;,", "identity"],
])("%s gets %s", (accepted, encoding) => {
  expect(chooseEncoding(accepted)).toBe(encoding);
});
