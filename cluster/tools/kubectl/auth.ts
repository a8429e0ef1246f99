import type { PolicyRule, UserInfo } from "@reconcile/api";
import { isNamed } from "./api";
import type { Commands, Invocation } from "./command";
import { ExitError } from "./errors";
import { alignColumns } from "./output";

async function createReview<T>(
  { api }: Invocation,
  group: string,
  kind: string,
  spec?: object,
): Promise<T> {
  const apiVersion = `${group}.k8s.io/v1`;
  const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
  return (await api.json<{ status: T }>("POST", path, { body: { apiVersion, kind, spec } })).status;
}

const formatList = (items: readonly string[] = []) => `[${items.join(" ")}]`;

async function listRules(call: Invocation): Promise<void> {
  const { resourceRules, nonResourceRules } = await createReview<
    Record<string, PolicyRule[] | null>
  >(call, "authorization", "SelfSubjectRulesReview", { namespace: call.namespace });
  const rules = [...(resourceRules ?? []), ...(nonResourceRules ?? [])];
  call.print(alignColumns([ruleHeader, ...ruleRows(rules)]));
}

export const ruleHeader = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"];

/** A row for each resource and each URL, sorted as kubectl does: by verbs, then group, then name. */
export function ruleRows(rules: readonly PolicyRule[]): string[][] {
  const rows = rules.flatMap(
    ({ apiGroups = [], resources = [], nonResourceURLs = [], resourceNames, verbs }) => {
      const row = (group: string, name: string, cells: string[]) => ({
        key: [verbs, [group], [name]].map((list) => formatList(list)).join(),
        cells: [...cells, formatList(verbs)],
      });
      return [
        ...apiGroups.flatMap((group) =>
          resources.map((name) =>
            row(group, name, [
              // The group goes before a subresource: `deployments.apps/scale`.
              name.replace(/^[^/]*/, `$&${group && `.${group}`}`),
              "[]",
              formatList(resourceNames),
            ]),
          ),
        ),
        ...nonResourceURLs.map((url) => row("", url, ["", formatList([url]), "[]"])),
      ];
    },
  );
  return rows
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ cells }) => cells);
}

async function canI(call: Invocation): Promise<void> {
  if (call.has("list")) return listRules(call);
  const {
    api,
    args: [verb, subject],
    namespace,
    flag,
    print,
    warn,
  } = call;
  if (!verb || !subject)
    throw new Error("you must specify two arguments: verb resource or verb resource/resourceName");
  const [type = "", name] = subject.split("/");
  const [resource] = await api.resources((one) => isNamed(one, type));
  if (!resource && type && type !== "*")
    warn(`Warning: the server doesn't have a resource type '${type}'\n`);
  if (resource?.namespaced === false && namespace) {
    warn(
      `Warning: resource '${resource.name}' is not namespace scoped${resource.group && ` in group '${resource.group}'`}\n`,
    );
  }
  const spec = type
    ? {
        resourceAttributes: {
          verb,
          namespace,
          name,
          group: resource?.group,
          resource: resource?.name ?? type,
          subresource: flag("subresource"),
        },
      }
    : { nonResourceAttributes: { verb, path: subject } };
  const { allowed } = await createReview<{ allowed: boolean }>(
    call,
    "authorization",
    "SelfSubjectAccessReview",
    spec,
  );
  if (!call.has("quiet")) print(allowed ? "yes" : "no");
  if (!allowed) throw new ExitError("");
}

export const authCommands: Commands = {
  "auth can-i": {
    summary: { en: "Check whether an action is allowed", zh: "检查某个操作是否被允许" },
    usage: "VERB TYPE[/NAME]|--list [--as=USER]",
    flags: "subresource= all-namespaces|A list quiet|q",
    run: canI,
  },
  "auth whoami": {
    summary: { en: "Show who the server thinks you are", zh: "查看服务端认定的身份" },
    usage: "",
    flags: "",
    async run(call) {
      const { userInfo } = await createReview<{ userInfo: UserInfo }>(
        call,
        "authentication",
        "SelfSubjectReview",
      );
      call.print(
        alignColumns([
          ["ATTRIBUTE", "VALUE"],
          ["Username", userInfo.username ?? ""],
          ["Groups", formatList(userInfo.groups)],
        ]),
      );
    },
  },
};
