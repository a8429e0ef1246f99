import { familiar, familiarMatch } from "@/labs/cri/familiar-match";
import {
  formatReference,
  imageId,
  normalizeReference,
  parseReference,
  pullReference,
  type Reference,
} from "@/labs/cri/solution/reference";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** Image references: the lab's parser, and what its functions make of names that people type. */
export const imageReference: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const op = fields.string("op");
  const input = fields.string("input");
  const read = operations[op];
  if (read === undefined) return fields.unknown("op");
  const expected = fields.value("expected");
  if (typeof expected === "object" && expected !== null && "error" in expected)
    // Which error it is, is said in words only.
    fields.failure(() => read(input, fields), `${op} ${input}`);
  else fields.equal(read(input, fields), expected, `${op} ${input}`);
  fields.finish();
};

const operations: Readonly<Record<string, (input: string, fields: Fields) => unknown>> = {
  parse(input) {
    const { domain, path, tag, digest } = parseReference(input);
    return { name: nameOf({ domain, path }), domain, tag, digest };
  },
  withName(input) {
    const { domain, path, tag, digest } = parseReference(input);
    if (tag + digest !== "") throw new Error("there is more than a name");
    return { domain, path };
  },
  parseNamed(input) {
    const { domain, path, ...rest } = normalizeReference(input);
    if (formatReference({ domain, path, ...rest }) !== input)
      throw new Error("the name is not in its full form");
    return { domain, path };
  },
  normalize(input) {
    const reference = normalizeReference(input);
    const { domain, path } = reference;
    return {
      familiar: formatReference(familiar(reference)),
      full: formatReference(reference),
      domain,
      path,
    };
  },
  normalizeSplit(input) {
    const { domain, path } = normalizeReference(input);
    return { domain, path };
  },
  validName(input) {
    try {
      normalizeReference(input);
      return true;
    } catch {
      return false;
    }
  },
  parseAny: (input) => imageId(input) ?? formatReference(normalizeReference(input)),
  dockerRef: (input) => formatReference(pullReference(input)),
  match: (input, fields) => familiarMatch(fields.string("pattern"), normalizeReference(input)),
  combine: (input, fields) =>
    formatReference({
      ...parseReference(input),
      tag: fields.string("tag"),
      digest: fields.string("digest"),
    }),
};

const nameOf = ({ domain, path }: Pick<Reference, "domain" | "path">) =>
  formatReference({ domain, path, tag: "", digest: "" });
