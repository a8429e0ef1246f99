import { timeOf, timestamp } from "@/labs/world/apiserver/timestamp";
import { NotSimulated, parseOptions, type Call } from "../process";

export const unixEpoch = timeOf("1970-01-01T00:00:00Z");
const secondsIn: Readonly<Record<string, number>> = {
  sec: 1,
  second: 1,
  min: 60,
  minute: 60,
  hour: 3_600,
  day: 86_400,
  week: 604_800,
};

/** The virtual time of `@SECONDS`, an RFC 3339 timestamp or `5 minutes ago`. */
function timeIn(text: string, now: number): number {
  if (text === "now") return now;
  if (/^@\d{1,11}$/.test(text)) return unixEpoch + Number(text.slice(1)) * 1_000;
  const [, count, unit = "", ago] =
    /^([-+]?\d{1,5}) ?(sec|second|min|minute|hour|day|week)s?( ago)?$/.exec(text) ?? [];
  if (count) return now + Number(count) * secondsIn[unit]! * (ago ? -1_000 : 1_000);
  const [, day, time = "00:00:00", zone = "Z"] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d:\d\d)(?:\.\d+)?(Z|[-+]\d\d:\d\d)?)?$/.exec(text) ?? [];
  const found = day ? timeOf(`${day}T${time}${zone}`) : NaN;
  if (Number.isNaN(found)) throw new NotSimulated(`the date "${text}"`);
  return found;
}

/** The time zone is always UTC. */
export function date({ args, clock, stdout, terminal }: Call): void {
  const { options, operands } = parseOptions(
    args.map((arg) => arg.replace(/^-Is(econds)?$/, "+%FT%T+00:00")),
    "u|utc d|date=",
  );
  const time = timeIn(options.get("d")?.[0] ?? "now", clock.now());
  const [format = terminal ? "+%a %b %e %T %Z %Y" : "+%FT%TZ"] = operands;
  if (format[0] !== "+") throw new NotSimulated(`date ${format}`);
  const [Y = "", m = "", d = "", H = "", M = "", S = ""] = timestamp(time).split(/\D/);
  const s = Math.floor((time - unixEpoch) / 1_000);
  const fields: Readonly<Record<string, string | number | undefined>> = {
    Y,
    m,
    d,
    H,
    M,
    S,
    s,
    y: Y.slice(2),
    e: d.replace(/^0/, " "),
    F: `${Y}-${m}-${d}`,
    T: `${H}:${M}:${S}`,
    R: `${H}:${M}`,
    Z: "UTC",
    z: "+0000",
    "%": "%",
    // January 1, 1970 was a Thursday.
    a: "Thu Fri Sat Sun Mon Tue Wed".split(" ").at(Math.floor(s / 86_400) % 7),
    b: "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ")[Number(m) - 1],
  };
  const text = format.slice(1).replace(/%(.?)/g, (all, name: string) => {
    if (fields[name] === undefined) throw new NotSimulated(`the format ${all}`);
    return String(fields[name]);
  });
  stdout(`${text}\n`);
}
