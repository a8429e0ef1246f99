import { decodeBase64, encodeBase64, utf8Bytes } from "@/cluster/basics/serializer/base64";
import { limited } from "../../process";
import { describeValue, JqError, toJson, toText, type Json, type Spend } from "./values";

type Format = (value: Json, spend: Spend) => string;

const ofText =
  (convert: (text: string) => string): Format =>
  (value, spend) => {
    const text = toText(value, spend);
    spend(text.length);
    return convert(text);
  };

const row =
  (name: string, separator: string, quote: (text: string) => string): Format =>
  (value, spend) => {
    if (!Array.isArray(value) && name !== "sh") {
      throw new JqError(
        `${describeValue(value)} cannot be ${name}-formatted, only an array can be`,
      );
    }
    let length = 0;
    const cells = (Array.isArray(value) ? value : [value]).map((cell) => {
      if (cell !== null && typeof cell === "object")
        throw new JqError(`${describeValue(cell)} is not valid in a ${name} row`);
      const text =
        typeof cell === "string"
          ? quote(cell)
          : cell === null && name !== "sh"
            ? ""
            : toJson(cell, spend);
      limited({ length: (length += text.length) });
      return text;
    });
    return cells.join(separator);
  };

const entities: Readonly<Record<string, string>> = {
  "<": "&lt;",
  ">": "&gt;",
  "&": "&amp;",
  "'": "&apos;",
  '"': "&quot;",
};

/** `@csv`, `@base64` and so on. */
export const formats: ReadonlyMap<string, Format> = new Map(
  Object.entries<Format>({
    "@text": toText,
    "@json": (value, spend) => toJson(value, spend),
    "@csv": row("csv", ",", (text) => `"${text.replaceAll('"', '""')}"`),
    "@tsv": row("tsv", "\t", (text) =>
      text.replace(/[\\\t\n\r]/g, (sign) => JSON.stringify(sign).slice(1, -1)),
    ),
    "@sh": row("sh", " ", (text) => `'${text.replaceAll("'", "'\\''")}'`),
    "@html": ofText((text) => text.replace(/[<>&'"]/g, (sign) => entities[sign]!)),
    "@uri": ofText((text) =>
      text.replace(/[^\w.~-]/gu, (sign) =>
        utf8Bytes(sign)
          .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, "0")}`)
          .join(""),
      ),
    ),
    "@base64": ofText(encodeBase64),
    "@base64d": ofText((text) => {
      const decoded = decodeBase64(text.padEnd(Math.ceil(text.length / 4) * 4, "="));
      if (decoded === undefined)
        throw new JqError(`${describeValue(text)} is not valid base64 data`);
      return decoded;
    }),
  }),
);
