# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Parses a URL's path and query parameters. If a parameter is repeated, the first value is used.
  zh: URL 的路径和查询参数。同一个参数出现多次时，以第一个为准。
- en: Whether a name can be one segment of a path (IsValidPathSegmentName).
  zh: 名称能否作为路径中的一段（IsValidPathSegmentName）。
- en: Creates a JSON response for an object or a list.
  zh: JSON 格式的对象或列表。
- en: Converts a thrown error to a Status response. Anything other than a StatusError becomes a 500. `details.retryAfterSeconds` is also sent as a header.
  zh: 把抛出的错误转成 Status，并使用其中的状态码；不是 StatusError 的一律为 500。details 中的 `retryAfterSeconds` 同时写入响应头。
- en: Streams a watch's events, one JSON object per line.
  zh: watch 的事件流，每行一个 JSON 对象，随到随发。
- en: The fields of an object that a field selector may ask for, by their paths.
  zh: 字段选择器可以使用的对象字段，按路径查找。
- en: The selectable fields that every resource has.
  zh: 所有资源都支持的字段。
- en: The selection of a request without selectors.
  zh: 请求没有选择器时使用，选中所有对象。
- en: Builds the filter for a list or watch from its selectors (SelectionPredicate in k8s.io/apiserver/pkg/storage). Throws if a selector is invalid.
  zh: list 或 watch 的选项选中哪些对象，对应 k8s.io/apiserver/pkg/storage 的 SelectionPredicate。选择器无法解析时，抛出解析器的错误。
- en: API timestamps are strings with a precision of one second. A component's clock counts milliseconds since the simulation began.
  zh: API 把时间写成精确到秒的文本；组件的时钟则从模拟开始时算起，以毫秒计数。
- en: The date that corresponds to virtual time 0.
  zh: 虚拟时间 0 在 API 时间戳里的写法。
- en: An RFC 3339 timestamp of a virtual time in ms, to the second.
  zh: 把以毫秒计的虚拟时间写成 RFC 3339 时间戳，精确到秒。
- en: The virtual time of a timestamp, in ms.
  zh: 时间戳对应的虚拟时间，单位毫秒。
- en: "How the fields of built-in kinds are patched: the patchStrategy and patchMergeKey tags in k8s.io/api."
  zh: 内置资源各字段的补丁规则，对应 k8s.io/api 里的 patchStrategy 和 patchMergeKey 标签。
- en: How one field is patched. By default, a map is merged key by key and a list is replaced.
  zh: 一个字段的补丁规则。默认 map 逐键合并，列表整个替换。
- en: The field that identifies an item of a merged list. A list of scalars has none.
  zh: 合并列表时用哪个字段识别元素。标量列表没有这个字段。
- en: A patch lists the keys to keep, and all others are cleared.
  zh: 补丁会列出要保留的键，其余的都被清除。
- en: The fields of the map, or of each item of the list.
  zh: 这个 map 的字段，或者列表中每个元素的字段。
- en: The schema of a built-in kind. Undefined for a custom resource, which doesn't support strategic merge patches.
  zh: 内置资源的 schema。自定义资源不支持策略合并补丁，返回 undefined。
- en: Applies strategic merge patches, like k8s.io/apimachinery's util/strategicpatch. No function changes its arguments.
  zh: 应用策略合并补丁，行为同 k8s.io/apimachinery 的 util/strategicpatch。所有函数都不修改参数。
- en: The object with the patch applied. Throws if the patch is malformed.
  zh: 返回应用补丁后的对象。补丁格式有误时抛出异常。
- en: Combines a patch of deletions and a patch of changes into one.
  zh: 把“删除”和“改动”两个补丁合成一个。
- en: Applying a patch carries out its nulls and directives. Combining two patches keeps them for later.
  zh: 应用补丁时，null 和指令会立即生效；合并两个补丁时，它们会保留下来。
- en: A part of a patch that has nothing to merge with, so its deletions have nothing to delete.
  zh: 这部分补丁没有可合并的对象，其中的删除操作也就无须执行。
- en: "The identity of an item in a merged list: the value of its merge key, or the scalar itself."
  zh: 列表元素的标识：合并键的值，或者标量本身。
- en: Upstream edits the list in place, so new items take over the slots that deleted items free up at the end.
  zh: 上游是原地修改列表的，新元素会占用删除元素后在末尾空出的位置。
- en: Puts the items that the patch names in its order. The others stay ahead of the items they were ahead of.
  zh: 补丁提到的元素按补丁的顺序排列，其余元素原来在谁前面，现在仍在谁前面。
- en: a strategic merge patch must be a JSON object
  zh: 策略合并补丁必须是 JSON 对象
- en: "invalid patch format: $1 must be a list"
  zh: 补丁格式不对：$1 必须是列表
  keep: true
- en: invalid patch format of retainKeys
  zh: 补丁中 retainKeys 的格式不对
  keep: true
- en: lists of lists are not supported
  zh: 不支持列表里嵌套列表
  keep: true
- en: cannot merge lists without merge key
  zh: 没有合并键，无法合并列表
  keep: true
- en: "map: $1 does not contain declared merge key: $2"
  zh: map $1 里缺少声明的合并键 $2
  keep: true
- en: "unknown patch type: $1 in map: $2"
  zh: map $2 里的补丁类型 $1 无法识别
  keep: true
- en: merging lists cannot yet be specified in the patch
  zh: 暂不支持在补丁里指定合并列表
  keep: true
- en: "The order in patch list: $1 doesn't match $setElementOrder list: $2"
  zh: 补丁列表 $1 的顺序与 $setElementOrder 列表 $2 不一致
  keep: true
- en: The most links that are followed for one path. Linux stops at 40, too.
  zh: 解析一条路径时最多跟随的链接数，与 Linux 一样是 40。
- en: "Resolves a path from an archive to its key in `tree`: `./etc/` becomes `etc`. Links in the directory part are followed, but a link at the very end is not. If `bin` is a link to `usr/bin`, then `bin/sh` becomes `usr/bin/sh`, and `bin` stays `bin`. `..` cannot escape the root."
  zh: 把归档里的路径换成 `tree` 的键：`./etc/` 变成 `etc`。途中遇到指向目录的链接会跟随，路径末尾的链接则不会：如果 `bin` 链接到 `usr/bin`，`bin/sh` 变成 `usr/bin/sh`，而 `bin` 仍是 `bin`。`..` 不会越出根目录。
- en: Like `locate`, but also follows a link at the very end. A program is looked up like this.
  zh: 与 `locate` 相同，但路径末尾的链接也会跟随。查找程序时用它。
- en: '`etc/hosts` is `["etc", "hosts"]`, `hosts` is `["", "hosts"]`.'
  zh: '`etc/hosts` 得到 `["etc", "hosts"]`，`hosts` 得到 `["", "hosts"]`。'
- en: '`hosts` in the directory `etc` is `etc/hosts`; the root is `""`.'
  zh: '`etc` 目录下的 `hosts` 是 `etc/hosts`；根目录写成 `""`。'
- en: The paths of a directory's direct children.
  zh: 一个目录的直接子项，返回它们的路径。
- en: "`rm -rf`: removes a path and everything below it. No error if nothing is there."
  zh: "`rm -rf`：删除一个路径，以及它下面的一切。路径不存在时不报错。"
- en: Stores a node at a path, replacing any existing one, and creates missing parent directories. Entries below the path are kept. An entry for the root itself (`./`), which many archives start with, changes nothing.
  zh: 把文件放到指定路径，替换原有的文件，并补齐缺少的上级目录。路径下面的内容保持不变。很多归档的第一个条目是根目录自身（`./`），放入它不产生任何变化。
- en: "$1: too many levels of symbolic links"
  zh: $1：符号链接的层数太多
  keep: true
- en: $1 is not a directory
  zh: $1 不是目录
