# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A malformed version or range matches nothing.
  zh: 版本或范围的格式不对时，视为不匹配。
- en: The chart with its aliases resolved, and without the subcharts that a condition or a tag turns off.
  zh: 解析别名，并去掉被 condition 或 tag 关闭的子 chart。
- en: The chart with the values that it imports from subcharts added to its defaults.
  zh: 把从子 chart 导入的值加入 chart 的默认值。
- en: Like Helm, this shares imported maps instead of copying them, so two imports to one path affect each other.
  zh: 与 Helm 一样，导入的 map 不复制而是共用，所以导入到同一路径的两份值会互相影响。
- en: Renders a chart into the objects and hooks of a revision, using your code from the earlier stages.
  zh: 用你在前几个阶段写的代码，把 chart 渲染成一个修订版本的对象和 hook。
- en: Once its objects are deleted, the release is uninstalled even if a later step fails.
  zh: 对象一旦删除，即使后续步骤失败，release 也算已卸载。
- en: Helm's commands (pkg/action). They always wait for the objects, as with `--wait`.
  zh: Helm 的命令（pkg/action）。这里总是等待对象就绪，相当于加了 `--wait`。
- en: The objects that `lookup` can find.
  zh: "`lookup` 能查到的对象。"
- en: Makes a missing key an error.
  zh: 键不存在时报错。
- en: Prevents `required` and `fail` from throwing, as in `helm lint`.
  zh: 让 `required` 和 `fail` 不报错，与 `helm lint` 相同。
- en: How deeply calls to `include` can nest. The default is 1000.
  zh: "`include` 最多嵌套几层，默认 1000。"
- en: Every function except `include` and `tpl`.
  zh: 除 `include` 和 `tpl` 之外的全部函数。
- en: "`.Chart`, `.Release`, `.Files` and `.Capabilities`."
  zh: "`.Chart`、`.Release`、`.Files` 和 `.Capabilities`。"
- en: The methods aren't enumerable, so `range` sees only the files.
  zh: 这些方法不可枚举，所以 `range` 只会遍历到文件。
- en: A tree of values. A `number` is Go's float64 (from YAML), and a `bigint` is Go's int (from `--set` or a template).
  zh: 一棵 values 树。`number` 对应 Go 的 float64（来自 YAML），`bigint` 对应 int（来自 `--set` 或模板）。
- en: The defaults, from values.yaml.
  zh: 默认值，来自 values.yaml。
- en: The text of each template, keyed by a path such as `templates/service.yaml`.
  zh: 各模板的文本，以 `templates/service.yaml` 这样的路径为键。
- en: What Chart.yaml declares about the subcharts.
  zh: Chart.yaml 里对子 chart 的声明。
- en: The value at a key, ignoring inherited properties such as `constructor`.
  zh: 读取某个键的值，忽略 `constructor` 等继承来的属性。
- en: Sets a key. Unlike an assignment, this also works for `__proto__`.
  zh: 设置某个键。与直接赋值不同，它对 `__proto__` 也有效。
- en: A copy without the keys that are null, at any depth.
  zh: 返回副本，去掉各层中值为 null 的键。
- en: Checksums for templates (FIPS 180-4, RFC 1950). Lab code can't use a crypto library.
  zh: 模板用到的校验和（FIPS 180-4、RFC 1950）。实验代码无法使用加密库。
- en: The padded message, in blocks of 16 words.
  zh: 填充后的消息，每 16 个字为一块。
- en: "SHA-2's constants: the fractional bits of the square or cube roots of the first primes."
  zh: SHA-2 的常量：前若干个质数的平方根或立方根的小数部分。
- en: Computes the patch between two objects.
  zh: 计算两个对象之间的补丁。
- en: Selects part of a diff. `changes` are the fields that are new or different, and `deletions` are the ones that were removed.
  zh: 指定需要 diff 的哪一部分：`changes` 是新增或变化的字段，`deletions` 是被删除的字段。
- en: The JSON merge patch that turns `from` into `to`. It always replaces a list as a whole.
  zh: 把 `from` 变成 `to` 的 JSON 合并补丁。列表总是整个替换。
- en: The strategic merge patch that turns `from` into `to`. It matches list items by the schema's merge keys.
  zh: 把 `from` 变成 `to` 的策略合并补丁。列表元素按 schema 里的合并键对应。
- en: Like Kubernetes, pair up items with the same key starting from the end.
  zh: 与 Kubernetes 一致，键相同的元素从后往前配对。
- en: Whether two strategic patches disagree about a field. `kubectl apply --overwrite=false` checks this, but Helm doesn't.
  zh: 两个策略合并补丁是否在某个字段上冲突。`kubectl apply --overwrite=false` 会做这项检查，Helm 不会。
- en: Renders a chart and its subcharts (Helm's pkg/engine/engine.go).
  zh: 渲染 chart 及其子 chart（Helm 的 pkg/engine/engine.go）。
- en: "The environment that templates run in: the built-in functions, plus `include` and `tpl`."
  zh: 模板的运行环境：内置函数，再加上 `include` 和 `tpl`。
- en: The output of each template, by its full path. `values` have already been coalesced.
  zh: 返回每个模板的输出，以完整路径为键。传入的 `values` 已经合并完毕。
- en: Runs a parsed template (Go's text/template/exec.go).
  zh: 执行解析好的模板（Go 的 text/template/exec.go）。
- en: Runs the template with this name and returns its output. Both the dot (`.`) and `$` start out as `dot`.
  zh: 执行指定名字的模板，返回输出。`.`（当前上下文）和 `$` 的初始值都是 `dot`。
- en: The kinds of flags that carry values, from lowest to highest precedence.
  zh: 用来传值的几种参数，优先级从低到高。
- en: The flag's argument, such as `image.tag=2`. For `-f`, the contents of the file.
  zh: 参数的内容，例如 `image.tag=2`。对于 `-f`，是文件的内容。
- en: The files that `--set-file` can read.
  zh: "`--set-file` 能读到的文件。"
- en: The tree of values in `-f` or `--set-json '{…}'`. Undefined for a flag of the form `path=value`.
  zh: "`-f` 或 `--set-json '{…}'` 给出的 values 树。`path=value` 形式的参数返回 undefined。"
- en: A values file can hold several YAML documents. Their maps are merged, and the later document wins.
  zh: 一个 values 文件可以包含多个 YAML 文档。各文档的 map 逐层合并，冲突时以后面的文档为准。
- en: A copy of `values` with the flag's assignments applied, such as `a.b=1,list[0].name=x,c={x,y}`.
  zh: 在 `values` 的副本上执行参数里的赋值，例如 `a.b=1,list[0].name=x,c={x,y}`。
- en: a values file must contain a map
  zh: values 文件的顶层必须是 map
- en: a key can be nested at most $1 levels deep
  zh: 键最多只能嵌套 $1 层
- en: key "$1" has no value
  zh: 键“$1”没有值
  keep: true
- en: '"$1" has an empty key'
  zh: “$1”里有空的键
- en: '"$1" reaches into a value that is not a $2'
  zh: “$1”要访问某个值的内部，但这个值不是 $2
- en: index "$1" must be a number from 0 to $2
  zh: 下标“$1”必须是 0 到 $2 之间的数字
- en: 'unexpected data at end of array index: "$1"'
  zh: 数组下标后面有多余的内容：“$1”
  keep: true
- en: list must terminate with '}'
  zh: 列表必须以“}”结尾
  keep: true
- en: "open $1: no such file"
  zh: 无法打开 $1：文件不存在
  keep: true
- en: "The function library: Go's built-ins, Sprig's functions and Helm's converters. It omits dates, durations, random values, keys and certificates, URL parsing, `html`, `js` and TOML."
  zh: 函数库：Go 的内置函数、Sprig 的函数和 Helm 的格式转换函数。不含日期、时长、随机值、密钥与证书、URL 解析、`html`、`js` 和 TOML。
- en: Helm's decoders don't fail. They return the error message in place of the data.
  zh: Helm 的解码函数不会失败，而是把错误信息当作结果返回。
- en: Helm doesn't resolve names unless you pass --enable-dns.
  zh: 不加 --enable-dns 时，Helm 不解析域名。
- en: invalid type for comparison
  zh: 这种类型不能比较
  keep: true
- en: "incompatible types for comparison: $1 and $2"
  zh: $1 和 $2 类型不同，不能比较
  keep: true
- en: can't index $1 with $2
  zh: 不能用 $2 作为 $1 的下标
  keep: true
- en: "index out of range: $1"
  zh: 下标越界：$1
  keep: true
- en: len of type $1
  zh: $1 类型的值没有长度
  keep: true
- en: "$1json: cannot unmarshal $2 into Go value of type $3"
  zh: $1无法把 JSON 中的 $2 解析成 Go 的 $3 类型
  keep: true
- en: "error unmarshaling JSON: while decoding JSON: "
  zh: JSON 反序列化失败：
  keep: true
- en: illegal base32 data
  zh: base32 数据不合法
  keep: true
- en: Go's rules for truthiness and for printing values.
  zh: Go 如何判断真假、如何打印值。
- en: False, 0, "", nil, an empty list and an empty map are false. Everything else is true.
  zh: false、0、""、nil、空列表和空 map 为假，其余都为真。
- en: "A value as Go prints it: `[a b]`, `map[k:v]`, `1e+06`."
  zh: 按 Go 的格式打印：`[a b]`、`map[k:v]`、`1e+06`。
- en: Go rounds an exact tie to the even digit, while JavaScript rounds it up.
  zh: 数值恰好位于两个舍入结果正中间时，Go 向偶数舍入，JavaScript 则向上进位。
- en: unknown escape $1
  zh: 无法识别转义序列 $1
- en: Runs a chart's hooks (Helm's pkg/action/hooks.go).
  zh: 执行 chart 的 hook（Helm 的 pkg/action/hooks.go）。
- en: Runs the hooks for an event such as `pre-upgrade`, one at a time. Throws if one fails.
  zh: 逐个执行某个事件（如 `pre-upgrade`）的 hook。有一个失败就抛出异常。
- en: Turns rendered files into objects and hooks, in the order that Helm applies them.
  zh: 把渲染出的文件转成对象和 hook，并按 Helm 的下发顺序排列。
- en: A stable sort. Unknown kinds go last, in alphabetical order.
  zh: 稳定排序。未知的 kind 按字母顺序排在最后。
- en: a manifest must be a map
  zh: 清单的顶层必须是 map
- en: "YAML parse error on $1: $2"
  zh: 解析 $1 的 YAML 时出错：$2
  keep: true
- en: The lexer and parser for Go templates.
  zh: Go 模板的词法和语法分析。
- en: Parses `text` and returns its nodes. Also adds it and each `define` in it to `templates`, replacing any of the same name.
  zh: 解析 `text` 并返回节点，同时把它和其中的每个 `define` 存入 `templates`，覆盖同名的模板。
- en: unexpected {{$1}}
  zh: 这里不能出现 {{$1}}
  keep: true
- en: "unexpected EOF: missing {{end}}"
  zh: 模板已经结束，但还缺少 {{end}}
  keep: true
- en: define must be at the top level
  zh: define 只能写在最外层
- en: "{{$1}} outside {{range}}"
  zh: "{{$1}} 只能写在 {{range}} 里面"
  keep: true
- en: unexpected {{else $1}} in $2
  zh: $2 里不能出现 {{else $1}}
  keep: true
- en: multiple definition of template "$1"
  zh: 模板“$1”重复定义
  keep: true
- en: a template's name must be a quoted string
  zh: 模板名称必须是带引号的字符串
- en: too many declarations
  zh: 声明的变量太多
  keep: true
- en: non executable command in pipeline
  zh: 管道里有不能执行的命令
  keep: true
- en: missing value for command
  zh: 命令缺少值
  keep: true
- en: undefined variable "$1"
  zh: 变量“$1”未定义
  keep: true
- en: unclosed action
  zh: 模板动作没有闭合
  keep: true
- en: unexpected "$1" in action
  zh: 模板动作里不能出现“$1”
  keep: true
- en: "malformed character constant: $1"
  zh: 字符常量的格式不对：$1
  keep: true
- en: function "$1" not defined
  zh: 函数“$1”未定义
  keep: true
- en: 'bad number syntax: "$1"'
  zh: 数字的写法不对：“$1”
  keep: true
- en: "The values that a pipeline can use: the dot (`.`) and the variables."
  zh: 管道可以使用的值：`.`（当前上下文）和变量。
- en: With a parent, the scope also sees the parent's variables. Without one, `$` is set to `dot`.
  zh: 有 parent 时，也能看到 parent 的变量；没有时，`$` 设为 `dot`。
- en: Binds the pipeline's variables to these values, in order. `:=` declares them in this scope, and `=` updates existing ones.
  zh: 把这些值依次交给管道的变量。`:=` 在当前作用域声明，`=` 修改已有的变量。
- en: The value of a pipeline, or undefined if it has none. Doesn't set the pipeline's variables.
  zh: 求管道的值，没有值时返回 undefined。不会给管道的变量赋值。
- en: This makes `(.a).b` safe when `a` is missing, while `.a.b` is an error.
  zh: 这样，`a` 不存在时 `(.a).b` 不报错，而 `.a.b` 会报错。
- en: "undefined variable: $1"
  zh: 变量未定义：$1
  keep: true
- en: nil is not a command
  zh: nil 不能当作命令
  keep: true
- en: nil pointer evaluating interface {}.$1
  zh: 无法从 nil 中读取字段 $1
  keep: true
- en: can't evaluate field $1 in type $2
  zh: 无法从 $2 类型的值中读取字段 $1
  keep: true
- en: map has no entry for key "$1"
  zh: map 里没有键“$1”
  keep: true
- en: can't give argument to non-function
  zh: 它不是函数，不能传参数
  keep: true
- en: wrong number of args for $1
  zh: $1 的参数个数不对
  keep: true
- en: "error calling $1: $2"
  zh: 调用 $1 时出错：$2
  keep: true
- en: "An object's identity: API group, kind, namespace and name."
  zh: 对象的标识：API 组、kind、命名空间和名字。
- en: "Whether the object has the annotation `helm.sh/resource-policy: keep`."
  zh: "对象是否带有注解 `helm.sh/resource-policy: keep`。"
- en: The cluster. As in Go, each call blocks until it is done. It throws if it fails.
  zh: 集群。与 Go 一样，每个调用都阻塞到完成为止，失败时抛出异常。
- en: The live version of the object, if there is one.
  zh: 该对象在集群里的现状；不存在则为 undefined。
- en: Throws if the object already exists.
  zh: 对象已存在时抛出异常。
- en: Does nothing if the object doesn't exist.
  zh: 对象不存在时什么也不做。
- en: Waits until the objects are ready, or for a hook, until it has finished.
  zh: 等待对象就绪；对于 hook，则是等它运行结束。
- en: The contents of one revision.
  zh: 一个修订版本部署的内容。
- en: Only the user's values, without the chart's defaults.
  zh: 只有用户给的值，不含 chart 的默认值。
- en: The revisions of one release. Helm stores each in a Secret.
  zh: 一个 release 的全部修订版本。Helm 把每个版本存成一个 Secret。
- en: The revisions with one of these statuses, or all if you name none. Oldest first.
  zh: 处于这些状态的修订版本，不传状态则返回全部。从旧到新排列。
- en: Stores a new revision. To stay within `maxHistory`, drops the oldest ones, but never the last deployed one.
  zh: 保存新的修订版本。超出 `maxHistory` 时删除最旧的，但最近一个 deployed 的版本总会保留。
- en: "`--reset-values`, `--reuse-values`, `--reset-then-reuse-values`, or none of them."
  zh: 对应 `--reset-values`、`--reuse-values`、`--reset-then-reuse-values`，或者都不加。
- en: The revision to roll back to.
  zh: 要回滚到的修订版本。
- en: "Runs `undo` after a failure. Returns the error to throw: `failedAndUndone`, or `failedAndNotUndone` if `undo` throws."
  zh: 失败后执行 `undo`，返回应抛出的错误：`failedAndUndone`；如果 `undo` 也失败，则是 `failedAndNotUndone`。
- en: revision $1 already exists
  zh: 修订版本 $1 已存在
- en: cannot reuse a name that is still in use
  zh: 这个名称还在使用中，不能重复使用
  keep: true
- en: the release has no deployed revision
  zh: 这个 release 没有已部署的修订版本
- en: another operation (install/upgrade/rollback) is in progress
  zh: 另一个操作（安装、升级或回滚）正在进行
  keep: true
- en: release not found
  zh: 找不到这个 release
  keep: true
- en: the release has no such revision
  zh: 这个 release 没有指定的修订版本
- en: invalid release revision
  zh: release 的修订版本号不合法
  keep: true
- en: the release is already deleted
  zh: 这个 release 已经删除了
- en: the operation failed
  zh: 操作失败
- en: the operation failed and has been undone
  zh: 操作失败，已撤销
- en: the operation failed and could not be undone
  zh: 操作失败，而且无法撤销
- en: Versions and ranges, following Masterminds/semver. Its rules for prereleases differ from npm's.
  zh: 版本与版本范围，遵循 Masterminds/semver。它对预发布版本的处理与 npm 不同。
- en: Numeric prerelease identifiers sort before alphanumeric ones, and a release sorts after its prereleases.
  zh: 预发布标识中，纯数字的排在含字母的之前；正式版本排在它的预发布版本之后。
- en: "The number of version components given: 2 for `1.4.x`."
  zh: 版本号写明了几段，例如 `1.4.x` 是 2。
- en: Parses a version range into its OR-ed groups of comparators. A version must satisfy every comparator in at least one group.
  zh: 把版本范围解析成若干组条件，各组之间是“或”的关系。版本只要满足其中一组的全部条件即可。
- en: Returns the reasons why the version is outside the range, or an empty list if it is inside.
  zh: 版本不在范围内的原因。在范围内时为空。
- en: invalid semantic version "$1"
  zh: “$1”不是合法的语义化版本号
  keep: true
- en: 'improper constraint: "$1"'
  zh: 版本约束不合法：“$1”
  keep: true
- en: "Makes a template function that checks its arguments. The signature has one letter for each: `a` anything, `s` string, `b` bool, `i` int, `l` list, `m` map, `n` cast to an int, `f` cast to a float. A final `*` repeats the last letter."
  zh: 创建一个会检查参数的模板函数。签名里每个字母对应一个参数：`a` 任意值，`s` 字符串，`b` 布尔值，`i` 整数，`l` 列表，`m` map，`n` 转成整数，`f` 转成浮点数。末尾的 `*` 表示最后一个可以重复。
- en: "wrong number of args: want $1 got $2"
  zh: 参数个数不对：需要 $1 个，实际传了 $2 个
  keep: true
- en: wrong type for value; expected $1; got $2
  zh: 值的类型不对：需要 $1，实际是 $2
  keep: true
- en: Sprig calculates in decimal, so 0.1 + 0.2 is 0.3.
  zh: Sprig 用十进制计算，所以 0.1 + 0.2 等于 0.3。
- en: a sequence can have at most $1 numbers
  zh: 一个序列最多只能有 $1 个数
- en: $1 is not a map
  zh: $1 不是 map
- en: slice index out of bounds
  zh: 切片下标越界
  keep: true
- en: division by zero
  zh: 除数不能为零
- en: Unlike JavaScript, Go skips an empty match right after another match.
  zh: 与 JavaScript 不同，Go 会跳过紧跟在上一个匹配之后的空匹配。
- en: One node of a parsed template. The parser has already trimmed the whitespace around `{{-` and `-}}`.
  zh: 模板解析后的一个节点。`{{-` 和 `-}}` 旁边的空白已由解析器去掉。
- en: The nodes after `else`. An `else if` is an `if` nested in here.
  zh: "`else` 之后的部分。`else if` 就是嵌在这里的一个 `if`。"
- en: The variables to the left of `:=` or `=`, such as `["$key", "$value"]`.
  zh: '`:=` 或 `=` 左边的变量，例如 `["$key", "$value"]`。'
- en: "Parsed templates by name: each file under its path, and each `define` under its own name."
  zh: 解析好的模板：文件以路径为名，`define` 用它自己的名字。
- en: The kind `fail` means that the chart aborted rendering on purpose, by calling `required` or `fail`.
  zh: "`fail` 表示 chart 通过 `required` 或 `fail` 主动中止。"
- en: Moves the cluster from one revision's objects to another's (Helm's pkg/kube/client.go).
  zh: 把集群里的对象从一个修订版本更新到另一个（Helm 的 pkg/kube/client.go）。
- en: The patch that applies `next` to the live object and keeps the fields that neither manifest mentions. With a schema it is a strategic merge patch, and without one a JSON merge patch.
  zh: 返回把 `next` 应用到线上对象的补丁，新旧清单都没提到的字段保持不变。有 schema 时是策略合并补丁，否则是 JSON 合并补丁。
- en: Creates or patches each object in `next`, then deletes the ones that only `previous` has.
  zh: 创建 `next` 里的每个对象，已存在的则打补丁，再删除只在 `previous` 里出现的对象。
- en: Decides which values a chart is rendered with (Helm's pkg/chart/common/util/coalesce.go). No function changes its arguments.
  zh: 决定渲染 chart 时用哪些值（Helm 的 pkg/chart/common/util/coalesce.go）。所有函数都不修改参数。
- en: Merges two trees, with `high` taking precedence. A null in `high` removes the value in `low`, unless `keepNulls` is set.
  zh: 合并两棵树，`high` 优先。`high` 里的 null 会删掉 `low` 的值，除非设置了 `keepNulls`。
- en: Returns the user's values. `flags` is in command-line order.
  zh: 算出用户给的值。`flags` 按命令行里的书写顺序排列。
- en: Merges the user's values over the defaults of the chart and all its subcharts.
  zh: 把用户的值叠加在 chart 及其所有子 chart 的默认值之上。
- en: Returns the chart and user values for an upgrade, given the requested ones and the deployed ones.
  zh: 根据本次请求和已部署的版本，决定升级所用的 chart 和用户值。
- en: "Reads one YAML 1.1 document, as Helm does: `yes` is true and `010` is 8. Complex keys aren't supported."
  zh: 像 Helm 一样读取一个 YAML 1.1 文档：`yes` 是 true，`010` 是 8。不支持复合键。
- en: Skips to the next token and returns its column, or -1 at the end of the document.
  zh: 跳到下一个记号并返回它的列号，文档结束时返回 -1。
- en: "yaml: line $1: $2"
  zh: YAML 第 $1 行：$2
  keep: true
- en: did not find expected key
  zh: 这里应该有一个键
  keep: true
- en: found a tab character in the indentation
  zh: 缩进里不能有制表符
  keep: true
- en: $1 are not allowed in this context
  zh: 这里不能出现$1
  keep: true
- en: block sequence entries
  zh: 块序列的条目
- en: mapping values
  zh: 映射的值
- en: unknown anchor '$1' referenced
  zh: 引用了未定义的锚点“$1”
  keep: true
- en: found character that cannot start any token
  zh: 不能以这个字符开头
  keep: true
- en: mapping values are not allowed in this context
  zh: 这里不能出现映射的值
  keep: true
- en: found an unclosed quote
  zh: 引号没有闭合
- en: invalid map key
  zh: map 的键不合法
  keep: true
- en: did not find expected ',' or '$1'
  zh: 这里缺少“,”或“$1”
  keep: true
- en: "YAML as Helm writes it: sorted keys, long lines wrapped, no final newline. `pretty` indents lists and doesn't wrap."
  zh: 按 Helm 的格式输出 YAML：键排序，长行折行，末尾不换行。`pretty` 会缩进列表，且不折行。
- en: Keys sort with punctuation first, then numbers in numeric order, then letters.
  zh: 键的排序规则：先标点，再数字（按数值大小），最后是字母。
- en: At the top level, a null also removes a default that is itself null.
  zh: 在顶层，即使默认值本身就是 null，null 也会把它删掉。
- en: Keep the nulls here, because they still have to remove the subchart's own defaults.
  zh: 这里要保留 null，因为之后还要靠它们删除子 chart 自己的默认值。
- en: A map and a scalar can't be merged, so the subchart keeps what it has.
  zh: 映射和标量无法合并，所以子 chart 保留自己的值。
- en: The last definition of a name wins, so parents are parsed after their subcharts.
  zh: 同名模板以最后的定义为准，所以父 chart 要在子 chart 之后解析。
- en: For a custom resource, Helm compares only the two manifests.
  zh: 对于自定义资源，Helm 只比较新旧两份清单。
- en: Never delete a CustomResourceDefinition, because that would delete all of its custom resources.
  zh: 绝不删除 CRD，因为那会连带删除它的所有自定义资源。
- en: As upstream, a failed hook leaves the revision pending.
  zh: 和上游一样，钩子失败后，这个版本会停留在 pending 状态。
