import { suite } from "@/lib/grader/harness/api";
import type { Random } from "@/lib/sim";
import type {
  AuthorizerAttributes,
  AuthorizerResult,
  HttpRequest,
  RequestInfo,
} from "@reconcile/api";
import { Scene, echo, request, told } from "./behaviours/scene";
import type { Context, Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { buildHandlerChain } from "./solution/chain";
import { requestInfoOf } from "./solution/request_info";

const resources = ["pods", "services", "configmaps", "nodes"];

function randomQuery(random: Random): string {
  const terms = [
    random.pick(["", "watch=true", "watch=1", "watch=false", "watch=0"]),
    random.pick([
      "",
      "fieldSelector=metadata.name%3Dweb",
      "fieldSelector=spec.nodeName%3Dn1",
      "fieldSelector=metadata.name%3Da%2Fb",
    ]),
    random.pick(["", "labelSelector=app%3Dweb"]),
  ].filter((term) => term !== "");
  return terms.length === 0 ? "" : `?${terms.join("&")}`;
}

function randomRequest(random: Random): HttpRequest {
  const method = random.pick(["GET", "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"]);
  if (random.int(0, 6) === 0) {
    return request(
      method,
      random.pick([
        "/healthz",
        "/",
        "/version",
        "/api",
        "/api/v1",
        "/apis",
        "/apis/apps",
        "/apis/apps/v1",
        "/logs/api/v1/pods",
      ]),
    );
  }
  const root = random.pick(["/api/v1", "/apis/apps/v1", "/apis/batch/v1"]);
  const old = method === "GET" && random.int(0, 5) === 0 ? "/watch" : "";
  const place = random.pick(["", "/namespaces/shop", "/namespaces/bank"]);
  const thing =
    place !== "" && random.int(0, 4) === 0
      ? random.pick(["", "/status", "/finalize"])
      : `/${random.pick(resources)}${random.pick(["", "", "/web", "/web/status", "/web/proxy/a/b"])}`;
  // Deprecated watch paths take no selectors. The lab has never asked for that, so solutions differ.
  const query = old === "" ? randomQuery(random) : "";
  return request(method, `${root}${old}${place}${thing}${query}`);
}

/** The instructions describe only GET and DELETE for a collection, and POST without selectors. */
function isSpecified(sent: HttpRequest): boolean {
  const { isResourceRequest, parts } = requestInfoOf(sent);
  const isCollection = isResourceRequest && parts.length === 1;
  if (!isCollection) return true;
  if (sent.method === "POST") return !sent.url.includes("Selector=");
  return sent.method === "GET" || sent.method === "DELETE";
}

/** What the instructions speak of: everything for a resource, and for anything else that it is none, and its verb. */
const meaning = ({ isResourceRequest, verb, path, ...rest }: RequestInfo): unknown =>
  isResourceRequest ? { verb, path, ...rest } : { isResourceRequest, verb, path };

/** What the doubles of a server saw of a request, and what was answered. */
async function seen(
  t: Context,
  build: typeof buildHandlerChain,
  sent: HttpRequest,
  authorize: (attributes: AuthorizerAttributes) => AuthorizerResult,
): Promise<unknown> {
  const scene: Scene = new Scene(t, {
    authorize,
    serve: (doubles) => build(doubles, (each, context) => echo(scene)(each, context)),
  });
  const answer = await scene.send(sent);
  return {
    answer: told(answer),
    road: scene.road,
    audit: scene.events.map(({ stage, code, user }) => [stage, code, user]),
  };
}

/** The hidden tests: random requests, compared with the reference, which is asked first: a student's code may change what it is handed. */
export default suite<Modules>((lab) => {
  lab.group("info", { en: "Stage 1: parsing the request", zh: "阶段 1：解析请求" }, () => {
    lab.test(
      "hidden.any-request",
      {
        en: "Random requests are parsed the same way as in the reference solution",
        zh: "随机请求的解析结果与参考实现一致",
      },
      (t) =>
        t.seeds(6, () => {
          const { random } = t.sim();
          for (let i = 0; i < 80; i++) {
            const sent = randomRequest(random);
            if (!isSpecified(sent)) continue;
            const expected = meaning(requestInfoOf(sent));
            const words = `${sent.method} ${sent.url}`;
            t.expect(meaning(t.student.request_info.requestInfoOf(sent)), {
              en: `requestInfoOf returned the wrong fields for ${words}`,
              zh: `requestInfoOf 对 ${words} 的解析结果不对`,
            }).toEqual(expected);
          }
        }),
    );
  });

  lab.group("order", { en: "Stage 5: filter order", zh: "阶段 5：过滤器的顺序" }, () => {
    lab.test(
      "hidden.any-road",
      {
        en: "Random requests produce the same steps, responses and audit events as in the reference solution",
        zh: "随机请求的处理步骤、响应和审计事件都与参考实现一致",
      },
      (t) =>
        t.seeds(4, async () => {
          const { random } = t.sim();
          for (let i = 0; i < 6; i++) {
            const { method, url } = randomRequest(random);
            const headers =
              random.int(0, 2) === 0
                ? { "impersonate-user": random.pick(["bob", "system:serviceaccount:shop:robot"]) }
                : {};
            const sent = request(method, url, {
              as: random.pick(["alice", "root", "bad", ""]),
              ...headers,
            });
            const refused = random.pick(["impersonate", "list", "delete", "nothing"]);
            const authorize = ({ verb }: AuthorizerAttributes): AuthorizerResult => ({
              decision: verb === refused ? "NoOpinion" : "Allow",
            });
            if (!isSpecified(sent)) continue;
            const expected = await seen(t, buildHandlerChain, sent, authorize);
            t.expect(await seen(t, t.student.chain.buildHandlerChain, sent, authorize), {
              en: `${method} ${url} with the headers ${JSON.stringify(sent.headers)} was not handled as in the reference solution`,
              zh: `${method} ${url}（请求头 ${JSON.stringify(sent.headers)}）的处理过程与参考实现不一致`,
            }).toEqual(expected);
          }
        }),
    );
  });

  hiddenCases(lab);
});
