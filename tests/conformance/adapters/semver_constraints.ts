import {
  compareVersions,
  formatVersion,
  parseConstraint,
  parseVersion,
  violations,
} from "@/labs/helm/solution/semver";
import { Fields } from "../fields";
import type { Adapter } from "../types";

export const semverConstraints: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const op = fields.string("op");
  const version = (name: string) =>
    parseVersion(fields.string(name), { strict: op === "parseStrict" });
  const problems = () =>
    violations(
      fields.string("version"),
      fields.string("constraint"),
      op === "checkIncludePrerelease",
    );
  switch (op) {
    case "check":
    case "checkIncludePrerelease":
      fields.equal(problems().length === 0, fields.boolean("match"), "a match");
      break;
    case "validateMessage":
      fields.equal(problems()[0], fields.string("message"), "the message");
      break;
    case "parseConstraint": {
      const text = fields.string("constraint");
      const ors = fields.number("ors");
      if (fields.boolean("error"))
        fields.failure(() => parseConstraint(text).length, "the constraint");
      else fields.equal(parseConstraint(text).length, ors, "the number of alternatives");
      break;
    }
    case "parseStrict":
    case "parseLoose":
      if (fields.boolean("error"))
        fields.failure(() => formatVersion(version("version")), "the version");
      else version("version");
      break;
    case "compare":
      fields.equal(compareVersions(version("a"), version("b")), fields.number("cmp"), "the order");
      break;
    case "coerceString":
      fields.equal(formatVersion(version("version")), fields.string("string"), "the version");
      break;
    default:
      fields.unknown("op");
  }
  fields.finish();
};
