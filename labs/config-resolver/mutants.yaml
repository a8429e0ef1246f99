any-number:
  killed-by: resolve.range
  mistake:
    en: Fractions and exponents are accepted as port numbers.
    zh: 小数和科学计数法也被当作合法的端口。
  changes:
    - file: resolve.ts
      from: "return /^\\d+$/.test(value) && Number(value) >= (optional ? 0 : 1) && Number(value) <= 65535;"
      to: "return Number(value) >= (optional ? 0 : 1) && Number(value) <= 65535;"

by-setting:
  killed-by: reload.swap
  mistake:
    en: Ports are compared setting by setting, so swapping two ports collides with the server's own listener.
    zh: 逐个配置项比较端口，两项互换端口时，会重复监听服务器自己已占用的端口。
  changes:
    - file: reload.ts
      from: if (port === 0 || held.includes(port)) continue;
      to: if (port === 0 || server.config.some((old, i) => old.port === port && config[i]?.port === port)) continue;

empty-env-does-not-override:
  killed-by: environment.empty
  mistake:
    en: An env entry with an empty value is skipped, so it cannot override a service link or a ConfigMap's variable.
    zh: 值为空的 env 项被跳过了，因此无法覆盖来自 Service 或 ConfigMap 的同名变量。
  changes:
    - file: environment.ts
      from: for (const { name, value = "" } of container?.env ?? []) env[name] = value;
      to: for (const { name, value } of container?.env ?? []) if (value) env[name] = value;

empty-file:
  killed-by: watch.missing
  mistake:
    en: An empty file is reported as a change, which resets every port.
    zh: 空文件也触发了通知，所有端口都被重置。
  changes:
    - file: watch.ts
      from: if (text && text === previous && text !== reported) {
      to: if (text !== undefined && text === previous && text !== reported) {

empty-is-set:
  killed-by: environment.parse
  mistake:
    en: An empty environment variable counts as set, so it overrides the file.
    zh: 空的环境变量也算已设置，覆盖了配置文件里的值。
  changes:
    - file: environment.ts
      from: if (!value) continue;
      to: if (value === undefined) continue;

equals-only:
  killed-by: flags.forms
  mistake:
    en: A flag's value is accepted only after an equals sign, not after a space.
    zh: 只支持等号后面的值，不支持用空格分隔的写法。
  changes:
    - file: flags.ts
      from: 'const value = inline.length > 0 ? inline.join("=") : takesNext ? rest.shift() : undefined;'
      to: 'const value = inline.length > 0 ? inline.join("=") : undefined;'

file-beats-env:
  killed-by: resolve.precedence
  mistake:
    en: The file takes precedence over environment variables.
    zh: 配置文件的优先级高过了环境变量。
  changes:
    - file: resolve.ts
      from: const layers = [parseFlags(args), parseEnv(env), parseFile(file)];
      to: const layers = [parseFlags(args), parseFile(file), parseEnv(env)];

first-source-wins:
  killed-by: environment.order
  mistake:
    en: A variable keeps its first value, so a ConfigMap can't override a service link.
    zh: 变量只保留第一次的值，ConfigMap 无法覆盖 Service 注入的变量。
  changes:
    - file: environment.ts
      from: for (const [key, value] of Object.entries(source?.data ?? {})) env[prefix + key] = value;
      to: for (const [key, value] of Object.entries(source?.data ?? {})) env[prefix + key] ??= value;

flag-value-cut-at-second-equals:
  killed-by: flags.values
  mistake:
    en: A flag's value is cut off at a second equals sign, so a malformed value is silently accepted.
    zh: 参数的值在第二个等号处被截断，写错的值也被悄悄接受。
  changes:
    - file: flags.ts
      from: 'const value = inline.length > 0 ? inline.join("=") : takesNext ? rest.shift() : undefined;'
      to: "const value = inline.length > 0 ? inline[0] : takesNext ? rest.shift() : undefined;"

headless-link:
  killed-by: environment.no-links
  mistake:
    en: A headless Service gets service links, with None as its address.
    zh: 无头 Service 也注入了变量，None 被当成了地址。
  changes:
    - file: environment.ts
      from: if (!ip || ip === "None" || !first) return {};
      to: if (!ip || !first) return {};

hides-error:
  killed-by: reload.invalid
  mistake:
    en: A failed reload keeps the old configuration, but doesn't report the problem.
    zh: 加载失败时保留了旧配置，却没有报告问题。
  changes:
    - file: reload.ts
      from: if (!config) return problems;
      to: if (!config) return [];

ignores-duplicate:
  killed-by: file.duplicate
  mistake:
    en: A repeated key is silently ignored instead of reported.
    zh: 重复的键被悄悄忽略，没有报告。
  changes:
    - file: file.ts
      from: 'problems.push({ code: "duplicate", origin });'
      to: continue;

ignores-key:
  killed-by: file.problems
  mistake:
    en: A misspelled key is silently ignored instead of reported.
    zh: 拼错的键被悄悄忽略，没有报告。
  changes:
    - file: file.ts
      from: 'problems.push({ code: "unknown", origin });'
      to: continue;

ignores-typo:
  killed-by: flags.unknown
  mistake:
    en: A misspelled flag is silently ignored instead of reported.
    zh: 拼错的参数被悄悄忽略，没有报告。
  changes:
    - file: flags.ts
      from: 'if (!setting) problems.push({ code: "unknown", origin });'
      to: if (!setting) continue;

keyed-by-flag:
  killed-by: flags.last
  mistake:
    en: A deprecated flag and its replacement are treated as different settings.
    zh: 弃用的参数和替代它的参数被当成了两个配置项。
  changes:
    - file: flags.ts
      from: "entries.set(setting.name, { name: setting.name, value, origin });"
      to: "entries.set(origin, { name: setting.name, value, origin });"

leaks-old:
  killed-by: reload.change
  mistake:
    en: Ports that the new configuration no longer uses are never closed.
    zh: 新配置不再使用的端口始终没有关闭。
  changes:
    - file: reload.ts
      from: |2
          for (const old of held) if (!config.some(({ port }) => port === old)) server.close(old);
      to: ""

links-off:
  killed-by: environment.links
  mistake:
    en: Service links are treated as off by default, although Kubernetes turns them on by default.
    zh: 未设置 enableServiceLinks 时没有注入 Service 的变量，而 Kubernetes 默认会注入。
  changes:
    - file: environment.ts
      from: if (pod.enableServiceLinks !== false) Object.assign(env, ...services.map(serviceLinks));
      to: if (pod.enableServiceLinks) Object.assign(env, ...services.map(serviceLinks));

listens-on-zero:
  killed-by: reload.start
  mistake:
    en: The server listens on port 0, which would open a random port.
    zh: 对端口 0 也调用了 listen，这会打开一个随机端口。
  changes:
    - file: reload.ts
      from: if (port === 0 || held.includes(port)) continue;
      to: if (held.includes(port)) continue;

mismatched-quotes-stripped:
  killed-by: file.values
  mistake:
    en: Quotes are removed from both ends of a value even if they don't match.
    zh: 值两端的引号不成对时也被去掉了。
  changes:
    - file: file.ts
      from: "else entries.push({ name, value: value.replace(/^([\"'])(.*)\\1$/, \"$2\"), origin });"
      to: "else entries.push({ name, value: value.replace(/^[\"']|[\"']$/g, \"\"), origin });"

missing-read-keeps-previous:
  killed-by: watch.in-a-row
  mistake:
    en: A read that finds the file missing or empty is skipped entirely, so the reads before and after it count as consecutive.
    zh: 文件不存在或为空时没有重置上次读到的内容，不连续的两次读取也被当作一致。
  changes:
    - file: watch.ts
      from: |2
            if (text && text === previous && text !== reported) {
      to: |2
            if (!text) continue;
            if (text === previous && text !== reported) {

no-rollback:
  killed-by: reload.rollback
  mistake:
    en: New ports stay open after a failed reload, so the next reload fails too.
    zh: 加载失败后没有关闭新打开的端口，下一次加载也会失败。
  changes:
    - file: reload.ts
      from: |2
              for (const undo of opened) server.close(undo);
      to: ""

no-settling:
  killed-by: watch.partial
  mistake:
    en: A change is reported on the first read, so a half-written file is applied.
    zh: 一读到变化就通知，只写了一半的文件也会被加载。
  changes:
    - file: watch.ts
      from: if (text && text === previous && text !== reported) {
      to: if (text && text !== reported) {

renumbers:
  killed-by: file.lines
  mistake:
    en: Blank lines are dropped before the lines are numbered, so errors point to the wrong line.
    zh: 先去掉空行再计算行号，报错指向了错误的行。
  changes:
    - file: file.ts
      from: for (const [index, raw] of text.split("\n").entries()) {
      to: for (const [index, raw] of text.split("\n").filter(Boolean).entries()) {

repeats:
  killed-by: watch.change
  mistake:
    en: The last reported contents aren't updated, so onChange is called on every poll after a change.
    zh: 没有更新上次通知的内容，文件变化之后每次轮询都会调用 onChange。
  changes:
    - file: watch.ts
      from: |2
              reported = text;
      to: ""

silent-deprecation:
  killed-by: flags.deprecated
  mistake:
    en: A deprecated flag produces no warning, so users find out only when it is removed.
    zh: 弃用的参数没有警告，用户要到它被移除时才发现。
  changes:
    - file: flags.ts
      from: |2
              if (origin !== setting.flag) problems.push({ code: "deprecated", origin });
      to: ""

skips-any-text:
  killed-by: environment.trap
  mistake:
    en: Every non-numeric value is treated as a service link, which hides typos.
    zh: 所有非数字的值都被当作 Service 注入的值，掩盖了拼写错误。
  changes:
    - file: environment.ts
      from: 'if (/^(tcp|udp|sctp):\/\//.test(value)) layer.problems.push({ code: "service-link", origin });'
      to: 'if (/\D/.test(value)) layer.problems.push({ code: "service-link", origin });'

swallows-flag:
  killed-by: flags.no-value
  mistake:
    en: A flag without a value takes the next flag as its value.
    zh: 缺少值的参数把下一个参数当成了自己的值。
  changes:
    - file: flags.ts
      from: const takesNext = origin.startsWith("--") && !rest[0]?.startsWith("--");
      to: const takesNext = origin.startsWith("--");

trailing-comment:
  killed-by: file.formatting
  mistake:
    en: A trailing comment is read as part of the value.
    zh: 行尾的注释被当成了值的一部分。
  changes:
    - file: file.ts
      from: const line = raw.replace(/(^|\s)#.*/, "").trim();
      to: const line = raw.replace(/^#.*/, "").trim();

winner-only:
  killed-by: resolve.problems
  mistake:
    en: Only the winning value is validated, so a bad value goes unnoticed while it is overridden.
    zh: 只校验了最终生效的值，因此发现不了被覆盖的值有错。
  changes:
    - file: resolve.ts
      from: for (const { value, origin } of given)
      to: for (const { value, origin } of given.slice(0, 1))

zero-conflicts:
  killed-by: resolve.conflict
  mistake:
    en: Two settings that are both 0 are reported as a conflict.
    zh: 两个配置项都为 0 时，被误报为端口冲突。
  changes:
    - file: resolve.ts
      from: if (port !== 0 && config.some((other) => other.name !== name && other.port === port))
      to: if (config.some((other) => other.name !== name && other.port === port))

zero-is-unset:
  killed-by: resolve.zero
  mistake:
    en: 0 is replaced with the default, so a listener can't be turned off.
    zh: 0 被替换成了默认值，导致端口无法停用。
  changes:
    - file: resolve.ts
      from: "port: Number(given[0]?.value ?? setting.default),"
      to: "port: Number(given[0]?.value) || setting.default,"
