import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { type Fields, fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";

type Table = Readonly<Record<string, string>>;

const en = {
  roles: {
    expected: "etcd now expects the member $",
    learner: "$ is up as a learner",
    voter: "$ is up as a voting member",
    down: "The member $ is down",
    none: "$ is no longer a member of etcd",
  } as Table,
  failing: "etcd fails to start in the pod $",
  clients: {
    "the data": "Clients can read the data",
    "an empty database": "Clients now see an empty database",
    "no answer": "Clients get no response from etcd",
  } as Table,
  backup: "A backup is saved",
  deleted: "The EtcdCluster is gone",
  fails: (error: string) => `A pass fails: ${error}`,
  stop: ". ",
};

const zh: typeof en = {
  roles: {
    expected: "etcd 开始等待成员 $ 加入",
    learner: "$ 以 Learner 的身份上线",
    voter: "$ 以投票成员的身份上线",
    down: "成员 $ 下线",
    none: "$ 不再是 etcd 的成员",
  },
  failing: "Pod $ 里的 etcd 启动失败",
  clients: {
    "the data": "客户端可以读到数据",
    "an empty database": "客户端现在看到的是一个空数据库",
    "no answer": "客户端得不到 etcd 的响应",
  },
  backup: "保存了一份备份",
  deleted: "EtcdCluster 已被删除",
  fails: (error) => `一轮调和失败：${error}`,
  stop: "。",
};

const words = { en, zh };

/** The tests' notes that are not commands, and their Chinese. */
const chineseNotes: readonly (readonly [RegExp, string])[] = [
  [/^The pod (\S+) is lost$/, "Pod $1 丢失"],
  [/^The pod (\S+) and its disk are lost$/, "Pod $1 和它的磁盘都丢失了"],
  [
    /^The EtcdCluster db, size (\d+), version (\S+), has been running for long$/,
    "EtcdCluster db（$1 个成员，版本 $2）已经运行了很久",
  ],
  [/^The operator now reads from a cache .*/, "Operator 此后读到的是几秒之前的缓存"],
];

export function tellNote(text: string, locale: Locale): string | undefined {
  const [pattern, chinese = ""] = chineseNotes.find(([each]) => each.test(text)) ?? [];
  return locale === "zh" && pattern ? text.replace(pattern, chinese) : undefined;
}

/** What has changed in the etcd cluster, or why the operator's pass has failed. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  if (before === undefined) return undefined;
  const say = words[locale];
  const now = fieldsOf(state);
  const then = fieldsOf(before);

  if (process === "operator") {
    const { last } = now;
    const hasFailed = typeof last === "string" && last !== "done" && !last.startsWith("again in");
    return hasFailed && last !== then.last ? say.fails(last) : undefined;
  }
  // The state stops listing etcd's members with the cluster, so nothing is known of them then.
  if (!now.cluster) return then.cluster ? say.deleted : undefined;

  const changes = listMemberChanges(objectsOf(now.members), objectsOf(then.members), locale);
  if (now.clients !== then.clients) changes.push(say.clients[String(now.clients)] ?? "");
  if (Number(now.backups) > Number(then.backups)) changes.push(say.backup);
  return changes.join(say.stop) || undefined;
}

function listMemberChanges(
  now: readonly Fields[],
  then: readonly Fields[],
  locale: Locale,
): string[] {
  const say = words[locale];
  const names = new Set([...now, ...then].map(({ name }) => String(name)));
  return [...names].flatMap((name) => {
    const member = now.find((each) => each.name === name);
    const earlier = then.find((each) => each.name === name);
    const sentences: (string | undefined)[] = [];
    if (roleOf(member) !== roleOf(earlier)) sentences.push(say.roles[roleOf(member)]);
    if (member?.pod === "failing" && earlier?.pod !== "failing") sentences.push(say.failing);
    return sentences.flatMap((sentence) => sentence?.split("$").join(name) ?? []);
  });
}

/** A change of etcd's leader is no news here. */
function roleOf(member: Fields | undefined): string {
  const role = String(member?.etcd ?? "none");
  return role === "leader" || role === "follower" ? "voter" : role;
}

/** The name of the object that a request creates, or of the member that it is about. */
export function nameInRequest(message: Json): string | undefined {
  const { method, body } = fieldsOf(fieldsOf(message).request);
  if (method !== "POST" || typeof body !== "string") return undefined;

  const sent = JSON.parse(body) as Json;
  const name = Array.isArray(sent) ? (sent[0] as Json) : fieldsOf(fieldsOf(sent).metadata).name;
  return typeof name === "string" ? name : undefined;
}
