import { encodeBase64 } from "@/cluster/basics/serializer/base64";
import { keyValues, requireFlag, type Commands, type Invocation } from "../command";
import { readFile } from "../manifests";
import { generator, type Generator } from "./generator";

const sources = "from-literal= from-file= from-env-file=";
const sourcesUsage = "[--from-literal=KEY=VALUE] [--from-file=[KEY=]FILE]";

function dataOf(call: Invocation): Record<string, string> | undefined {
  const fromFiles = call.list("from-file").map((one) => {
    const [key = "", file = key] = one.split("=");
    return `${key.replace(/^.*\//, "")}=${readFile(call, file)}`;
  });
  const fromEnvFiles = call
    .list("from-env-file")
    .flatMap((file) => readFile(call, file).split(/\r?\n/))
    .map((line) => line.trimStart())
    .filter((line) => line && !line.startsWith("#"));
  const pairs = [...call.flags("from-literal"), ...fromFiles, ...fromEnvFiles];
  const keys = pairs.map((pair) => pair.split("=")[0]);
  const repeated = keys.find((key, i) => keys.indexOf(key) < i);
  if (repeated)
    throw new Error(`cannot add key "${repeated}", another key by that name already exists`);
  return pairs.length > 0 ? keyValues(pairs) : undefined;
}

function secret(
  options: Pick<Generator, "summary" | "usage" | "flags">,
  contentOf: (call: Invocation) => {
    type: string | undefined;
    data: Record<string, string> | undefined;
  },
) {
  return generator({
    apiVersion: "v1",
    kind: "Secret",
    failure: "failed to create secret ",
    ...options,
    fields(call) {
      const { type, data } = contentOf(call);
      const encoded = Object.entries(data ?? {}).map(([key, value]) => [key, encodeBase64(value)]);
      return { type, data: data && Object.fromEntries(encoded) };
    },
  });
}

export const configurationCommands: Commands = {
  "create namespace": generator({
    apiVersion: "v1",
    kind: "Namespace",
    fields: () => ({ spec: {}, status: {} }),
  }),
  "create configmap": generator({
    apiVersion: "v1",
    kind: "ConfigMap",
    usage: sourcesUsage,
    flags: sources,
    failure: "failed to create configmap: ",
    fields: (call) => ({ data: dataOf(call) }),
  }),
  "create secret generic": secret({ usage: sourcesUsage, flags: `${sources} type=` }, (call) => ({
    type: call.flag("type"),
    data: dataOf(call),
  })),
  "create secret tls": secret(
    {
      summary: {
        en: "Create a Secret with a certificate and its key",
        zh: "创建保存证书和私钥的 Secret",
      },
      usage: "--cert=FILE --key=FILE",
      flags: "cert= key=",
    },
    (call) => ({
      type: "kubernetes.io/tls",
      data: {
        "tls.crt": readFile(call, requireFlag(call, "cert")),
        "tls.key": readFile(call, requireFlag(call, "key")),
      },
    }),
  ),
  "create secret docker-registry": secret(
    {
      summary: { en: "Create a Secret for pulling images", zh: "创建用于拉取镜像的 Secret" },
      usage: "--docker-server=HOST --docker-username=NAME --docker-password=PASSWORD",
      flags: "docker-server= docker-username= docker-password= docker-email=",
    },
    (call) => {
      const [server = "", username, password] = ["server", "username", "password"].map((name) =>
        requireFlag(call, `docker-${name}`),
      );
      const login = {
        username,
        password,
        email: call.flag("docker-email"),
        auth: encodeBase64(`${username}:${password}`),
      };
      return {
        type: "kubernetes.io/dockerconfigjson",
        data: { ".dockerconfigjson": JSON.stringify({ auths: { [server]: login } }) },
      };
    },
  ),
  "create quota": generator({
    apiVersion: "v1",
    kind: "ResourceQuota",
    usage: "--hard=pods=10,cpu=2",
    flags: "hard= scopes=",
    failure: "failed to create quota: ",
    fields: (call) => ({
      spec: {
        hard: keyValues(call.list("hard")),
        ...(call.has("scopes") && { scopes: call.list("scopes") }),
      },
      status: {},
    }),
  }),
};
