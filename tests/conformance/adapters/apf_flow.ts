import type { FlowSchema, PolicyRulesWithSubjects, RequestInfo, UserInfo } from "@/labs/api";
import { allocate, type Claim } from "@/labs/fair-queuing/solution/borrowing";
import { classify, matchesFlowSchema } from "@/labs/fair-queuing/solution/classify";
import { FlowController } from "@/labs/fair-queuing/solution/flow_controller";
import { dealHand } from "@/labs/fair-queuing/solution/shuffle_sharding";
import {
  defaultLevels,
  defaultSchemas,
  mandatoryLevels,
  mandatorySchemas,
} from "@/labs/fair-queuing/starter/bootstrap";
import { canBeDealt, requiredEntropyBits } from "@/labs/fair-queuing/starter/flow_request";
import { ManualClock } from "@/lib/sim/manual-clock";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** Priority and fairness: who belongs where, which queues a flow may use, and how seats are divided. */
export const apfFlow: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  switch (fields.string("op")) {
    case "dealerConfig":
      fields.equal(
        canBeDealt({ queues: fields.number("deckSize"), handSize: fields.number("handSize") }),
        fields.boolean("expected"),
        "whether hands can be dealt",
      );
      break;
    case "entropyBits":
      fields.equal(
        requiredEntropyBits(fields.number("deckSize"), fields.number("handSize")),
        fields.number("expected"),
        "bits",
      );
      break;
    case "deal":
      fields.equal(
        dealHand(
          BigInt(fields.string("hash")),
          fields.number("deckSize"),
          fields.number("handSize"),
        ),
        fields.numbers("expected"),
        "hand",
      );
      break;
    case "matches": {
      const rules = fields.json<PolicyRulesWithSubjects[]>("rules");
      const schema: FlowSchema = { spec: { priorityLevelConfiguration: { name: "x" }, rules } };
      const { info, user } = requestOf(fields.object("request"));
      fields.equal(
        matchesFlowSchema(schema, info, user),
        fields.boolean("expected"),
        "whether it matches",
      );
      break;
    }
    case "defaultPriorityLevel":
      compareDefault(fields, testCase.name, defaultLevels, mandatoryLevels);
      break;
    case "defaultFlowSchema":
      compareDefault(fields, testCase.name, defaultSchemas, mandatorySchemas);
      break;
    case "classify": {
      const { info, user } = requestOf(fields.object("request"));
      if (fields.isNil("expected")) {
        fields.equal(classify(defaultSchemas, info, user), undefined, "the schema that matches");
        break;
      }
      // The controller falls back to catch-all when no schema matches.
      const { schema } = new FlowController({ clock: new ManualClock() }).classify(info, user);
      fields.equal(
        {
          flowSchema: schema.metadata?.name,
          priorityLevel: schema.spec?.priorityLevelConfiguration.name,
        },
        fields.json("expected"),
        "where it belongs",
      );
      break;
    }
    case "allocate": {
      const seats = allocate(fields.number("total"), fields.json<Claim[]>("classes"));
      if (fields.isNil("expected")) fields.equal(seats, undefined, "seats");
      else {
        const expected = fields.numbers("expected");
        const isClose =
          seats?.length === expected.length &&
          seats.every((each, i) => Math.abs(each - expected[i]!) < 1e-5);
        if (!isClose) fields.equal(seats, expected, "seats");
      }
      break;
    }
    default:
      fields.unknown("op");
  }
  fields.finish();
};

interface Named {
  readonly metadata?: { readonly name?: string };
  readonly spec?: unknown;
}

function compareDefault(
  fields: Fields,
  name: string,
  all: readonly Named[],
  mandatory: readonly Named[],
): void {
  const isIt = ({ metadata }: Named) => metadata?.name === name;
  fields.equal(all.find(isIt)?.spec, fields.json("expected"), "spec");
  fields.equal(mandatory.some(isIt), fields.boolean("mandatory"), "mandatory");
}

/** The request of a case; what it leaves out is empty. */
function requestOf(fields: Fields): { info: RequestInfo; user: UserInfo } {
  const user = fields.object("user");
  const isResourceRequest = fields.has("resource");
  const info: RequestInfo = {
    isResourceRequest,
    path: isResourceRequest ? "" : fields.string("path"),
    verb: fields.string("verb"),
    apiPrefix: "",
    apiGroup: "",
    apiVersion: "",
    namespace: "",
    resource: "",
    subresource: "",
    name: "",
    parts: [],
    fieldSelector: "",
    labelSelector: "",
    ...(isResourceRequest ? resourceOf(fields.object("resource")) : {}),
  };
  fields.finish();
  const groups = user.isNil("groups") ? [] : user.strings("groups");
  const who = { username: user.string("name"), groups };
  user.finish();
  return { info, user: who };
}

function resourceOf(fields: Fields): Partial<RequestInfo> {
  const names = ["apiGroup", "resource", "subresource", "namespace"] as const;
  const resource = Object.fromEntries(
    names.map((name) => [name, fields.has(name) ? fields.string(name) : ""]),
  );
  const name = fields.has("name") ? fields.string("name") : "";
  fields.finish();
  return { ...resource, name };
}
