import type { KubernetesObject } from "@reconcile/api";
import { encodeBase64 } from "./base64";
import { get, type Chart, type Values } from "./chart";
import { library } from "./functions";
import { parseVersion } from "./semver";
import { fn, type Functions } from "./signature";
import { TemplateError } from "./syntax";
import { toYaml } from "./yaml_printer";

export interface RenderOptions {
  readonly release?: Values;
  readonly kubeVersion?: string;
  readonly apiVersions?: readonly string[];
  /** The objects that `lookup` can find. */
  readonly cluster?: readonly KubernetesObject[];
  /** Makes a missing key an error. */
  readonly strict?: boolean;
  /** Prevents `required` and `fail` from throwing, as in `helm lint`. */
  readonly lint?: boolean;
  /** How deeply calls to `include` can nest. The default is 1000. */
  readonly maxDepth?: number;
}

/** Every function except `include` and `tpl`. */
export function builtInFunctions({ lint, cluster }: RenderOptions): Functions {
  const fail = (message: string) => {
    if (lint) return "";
    throw new TemplateError("fail", message);
  };
  return {
    ...library,
    fail: fn("s", fail),
    required: fn("sa", (message, value) =>
      value === null || value === "" ? fail(message) : value,
    ),
    lookup: fn("ssss", (apiVersion, kind, namespace, name) => {
      if (cluster === undefined) return {};
      const items = cluster
        .filter((object) => object.apiVersion === apiVersion && object.kind === kind)
        .filter(
          ({ metadata }) => namespace === "" || (metadata?.namespace ?? namespace) === namespace,
        );
      if (name === "") return { apiVersion, kind: `${kind}List`, items };
      return items.find(({ metadata }) => metadata?.name === name) ?? {};
    }),
  };
}

/** `.Chart`, `.Release`, `.Files` and `.Capabilities`. */
export function builtInObjects(chart: Chart, isRoot: boolean, options: RenderOptions): Values {
  const { kubeVersion = "v1.36.0", apiVersions = ["v1", "apps/v1", "batch/v1"] } = options;
  const { major, minor } = parseVersion(kubeVersion);
  return {
    Chart: {
      Name: chart.name,
      Version: chart.version ?? "",
      AppVersion: chart.appVersion ?? "",
      IsRoot: isRoot,
    },
    Release: options.release ?? {},
    Files: filesObject(Object.entries(chart.files ?? {})),
    Capabilities: {
      KubeVersion: {
        Version: kubeVersion,
        GitVersion: kubeVersion,
        Major: String(major),
        Minor: String(minor),
      },
      APIVersions: { Has: fn("s", (version) => apiVersions.includes(version)) },
    },
  };
}

const globSyntax: Readonly<Record<string, string>> = {
  "**": ".*",
  "*": "[^/]*",
  "?": "[^/]",
  "{": "(",
  "}": ")",
  ",": "|",
};

function filesObject(entries: [string, string][]): Values {
  const files = Object.fromEntries(entries);
  const read = (path: string) => String(get(files, path) ?? "");
  const asData = (encode: (text: string) => string) =>
    fn("", () =>
      toYaml(
        Object.fromEntries(entries.map(([path, text]) => [path.split("/").pop(), encode(text)])),
      ),
    );
  const methods = {
    Get: fn("s", read),
    Lines: fn("s", (path) => (read(path) === "" ? [] : read(path).replace(/\n$/, "").split("\n"))),
    Glob: fn("s", (glob) => {
      const source = glob.replace(
        /\*\*|[*?{},.+()|$]/g,
        (token) => globSyntax[token] ?? `\\${token}`,
      );
      return filesObject(entries.filter(([path]) => new RegExp(`^${source}$`).test(path)));
    }),
    AsConfig: asData(String),
    AsSecrets: asData(encodeBase64),
  };
  // The methods aren't enumerable, so `range` sees only the files.
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(files, name, { value });
  return files;
}
