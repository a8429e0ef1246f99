# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Returns the object and its owners after an apply, or throws a `ConflictError`.
  zh: 返回 apply 之后的对象及其所有者，或者抛出 `ConflictError`。
- en: Sets of fields, as sigs.k8s.io/structured-merge-diff/fieldpath has them.
  zh: 字段的集合，与 sigs.k8s.io/structured-merge-diff/fieldpath 的概念相同。
- en: "A field's path: its elements in the notation of `fieldsV1`, each after a separator. An element is `f:name` for a field, `k:{\"name\":\"app\"}` for an item of a map list, or `v:\"value\"` for an item of a set. Only error messages have `i:0`, for an item of an atomic list."
  zh: 字段的路径：各个元素采用 `fieldsV1` 的写法，每个前面有一个分隔符。`f:name` 表示字段，`k:{"name":"app"}` 表示按键合并的列表项，`v:"value"` 表示集合的成员。`i:0` 表示原子列表的一项，只出现在错误信息里。
- en: A map's key may contain the separator. Unescaped, it could add an element such as `__proto__` to the path.
  zh: map 的键可能含有分隔符。不转义的话，它能往路径里塞进 `__proto__` 这样的元素。
- en: The path through these fields.
  zh: 依次经过这些字段的路径。
- en: The members for which `keep` is true.
  zh: 使 `keep` 为真的那些成员。
- en: "Adds the named fields that enclose each member: `.spec.limits.cpu` brings `.spec.limits` and `.spec`. It adds no items of lists."
  zh: 加入包着每个成员的各层具名字段：`.spec.limits.cpu` 会带来 `.spec.limits` 和 `.spec`。列表项不会被加入。
- en: A path for people to read, such as `.spec.containers[name="app"].image`.
  zh: 供人阅读的路径，比如 `.spec.containers[name="app"].image`。
- en: "Upstream's order: a field's own members come before those of its children."
  zh: 上游的顺序：一个字段自己的成员排在其子字段的成员之前。
- en: The manager's name in every apply of the controller, whichever app it syncs.
  zh: 控制器每次 apply 使用的管理者名字，同步哪个应用都一样。
- en: The label that names the app that applied an object last.
  zh: 这个标签注明最后 apply 该对象的是哪个应用。
- en: An object is never pruned while this annotation has the value `disabled`.
  zh: 只要这个注解的值是 `disabled`，对象就不会被清理。
- en: One revision of a repository.
  zh: 仓库的一个版本。
- en: Requests to the API server for one app. Each can fail, even after it has taken effect.
  zh: 代表一个应用发往 API Server 的请求。每个都可能失败，甚至是在生效之后。
- en: Creates or changes an object with server-side apply.
  zh: 用服务端应用创建或修改对象。
- en: The ids that were last written for this app. At first there are none.
  zh: 最近一次为这个应用写入的 id。最初为空。
- en: Replaces the whole inventory, which survives a crash.
  zh: 整体替换对象名录。名录在崩溃后依然保留。
- en: An object's identity, such as `Deployment.apps/default/web`. It is the same in every API version.
  zh: 对象的标识，比如 `Deployment.apps/default/web`。它在各个 API 版本里都相同。
- en: A handler for `catch`, which turns NotFound into `undefined` and throws any other error.
  zh: 供 `catch` 使用：把 NotFound 变成 `undefined`，其他错误照常抛出。
- en: The fields that each manager owns. The API server stores them as `metadata.managedFields`.
  zh: 每个管理者拥有的字段。API Server 把它们存在 `metadata.managedFields` 里。
- en: An object with the owners of its fields.
  zh: 一个对象，连同其字段的所有者。
- en: A partial object with all the fields that the manager has an opinion on.
  zh: 一个不完整的对象，包含该管理者有要求的全部字段。
- en: Whether the manager takes the conflicting fields from their owners.
  zh: 是否把冲突的字段从其所有者手里夺过来。
- en: Operations that follow the schema of one kind. None of them modifies its arguments.
  zh: 按某种资源的 schema 进行的操作。它们都不会修改参数。
- en: The fields that a configuration sets. A field such as `.spec`, which only encloses them, is not a member.
  zh: 配置所设置的字段。像 `.spec` 这样只是包着它们的字段不算在内。
- en: The differences between two versions of an object.
  zh: 对象两个版本之间的差异。
- en: The live object with every field of the configuration.
  zh: 把配置的全部字段写入现有对象之后的结果。
- en: The object without these fields, and without all that is inside them.
  zh: 去掉这些字段及其全部内容之后的对象。
- en: The refusal of an apply that would change other managers' fields.
  zh: apply 会改动其他管理者的字段，因此被拒绝。
- en: Each of those managers, with its fields that the apply would change.
  zh: 涉及的每个管理者，以及它会被这次 apply 改动的字段。
- en: conflict with $1
  zh: 与 $1 冲突
- en: A value with its schema.
  zh: 一个值及其 schema。
- en: False for a list's item and a map's key, which are fields of their own, whatever is in them.
  zh: 对列表项和 map 的键为假：不管里面有什么，它们本身就是字段。
- en: The fields that were added, or that have another value.
  zh: 新增的字段，以及值变了的字段。
- en: The fields that are gone, including all fields inside them.
  zh: 消失的字段，包括它们里面的所有字段。
- en: Objects of one kind as trees of fields, by the list and map types of their schema (sigs.k8s.io/structured-merge-diff/typed).
  zh: 依照 schema 里的列表和 map 类型，把某种对象看作字段树（sigs.k8s.io/structured-merge-diff/typed）。
- en: The fields that an applied configuration has an opinion on.
  zh: apply 的配置有要求的那些字段。
- en: The places where a configuration doesn't fit the schema, in upstream's words.
  zh: 配置不符合 schema 的地方，措辞与上游一致。
- en: A CRD's schemas are checked when the result is decoded.
  zh: CRD 里的 schema 留到解码结果时再检查。
- en: Undefined for a scalar, and for an atomic list or map unless `evenAtomic`.
  zh: 标量返回 undefined；原子列表和原子 map 也是，除非指定 `evenAtomic`。
- en: A list or a map like `like`, with these children. Of two fields with one name, the later value wins.
  zh: 用这些子节点组成与 `like` 同类的列表或 map。字段重名时，以后一个值为准。
- en: The configuration's items in its order, with the items that only the live list has kept next to their neighbors.
  zh: 按配置的顺序排列其中的项，只在现有列表里的项仍然挨着原来的邻居。
- en: Returns the owners after `manager` has made these changes with a create, an update or a patch.
  zh: "`manager` 通过 create、update 或 patch 做出这些改动，返回此后的所有者。"
- en: The part of OpenAPI's schema object that describes Kubernetes' types.
  zh: OpenAPI schema 对象中用来描述 Kubernetes 类型的那一部分。
- en: A reference to another schema. OpenAPI 3 wraps it like this so that it can have a description.
  zh: 对另一个 schema 的引用。OpenAPI 3 这样包一层，是为了让它能带描述。
- en: In a built-in kind, `""`, 0, false and `{}` mark a field that Go writes even when it is empty.
  zh: 在内置资源里，`""`、0、false 和 `{}` 表示该字段即使为空，Go 也会写出来。
- en: The name of the field's Go type, if that is not a primitive.
  zh: 字段的 Go 类型名，基本类型除外。
- en: The field can tell its zero value from being unset.
  zh: 该字段能区分零值和未设置。
- en: The field's number, after those of the messages that JSON inlines.
  zh: 字段的编号，前面是被 JSON 内联的各层消息的编号。
- en: "`Quantity` for a reference to io.k8s.apimachinery.pkg.api.resource.Quantity."
  zh: 对于指向 io.k8s.apimachinery.pkg.api.resource.Quantity 的引用，结果是 `Quantity`。
- en: A custom resource's schema, with the fields that every object has.
  zh: 自定义资源的 schema，加上每个对象都有的字段。
- en: Makes the cluster match one revision of an app. The controller calls it again and again.
  zh: 让集群与应用的某个版本一致。控制器会反复调用它。
- en: Returns the owners after `manager` has made these changes with a create, an update or a patch (`Updater.Update` in structured-merge-diff's merge/update.go).
  zh: "`manager` 通过 create、update 或 patch 做出这些改动，返回此后的所有者（structured-merge-diff 的 merge/update.go 里的 `Updater.Update`）。"
- en: Returns the object and its owners after an apply, or throws a `ConflictError` (`Updater.Apply` in structured-merge-diff's merge/update.go). Upstream also converts the object to each manager's API version.
  zh: 返回 apply 之后的对象及其所有者，或者抛出 `ConflictError`（structured-merge-diff 的 merge/update.go 里的 `Updater.Apply`）。上游还会把对象转换成每个管理者使用的 API 版本。
- en: A field is removed only if this manager was its last owner.
  zh: 只有这个管理者是最后一个所有者时，字段才会被删除。
- en: A field conflicts only if the apply changes its value. Applying the same value shares its ownership.
  zh: 值不同才算冲突。值相同，字段就变为共有。
- en: Other managers lose the changed fields, as in an update. The applying manager then owns exactly the fields in its configuration.
  zh: 其他管理者和 update 时一样，失去被修改的字段。执行 apply 的管理者则恰好拥有它的配置里的那些字段。
- en: Makes the cluster match one revision of an app. The label and the inventory follow Flux's kustomize-controller. The inventory grows before the applies, as that of kubectl's ApplySet does.
  zh: 让集群与应用的某个版本一致。标签和名录沿用 Flux 的 kustomize-controller 的做法。名录在 apply 之前扩充，与 kubectl 的 ApplySet 相同。
- en: Record the objects before applying them. Otherwise, a crash could leave an object that is not in the inventory, and it would never be pruned.
  zh: 先记录对象，再 apply。否则崩溃后可能留下不在名录里的对象，它永远不会被清理。
- en: Tries every manifest, because one that fails may be waiting for a later one, such as its namespace.
  zh: 每份清单都要尝试，因为失败的那份可能在等后面的某一份，比如它的命名空间。
- en: Deletes an object if its live label still names this app and pruning is not disabled. The inventory alone is not proof, because it may be outdated.
  zh: 只有现有对象的标签仍然指向这个应用、并且没有禁用清理时才删除它。名录可能已经过时，不能单凭它来判断。
- en: "The opposite direction of `Owners`: the managers of each field."
  zh: "`Owners` 的反方向：每个字段有哪些管理者。"
- en: A manager without a claim never appears in the result.
  zh: 没有认领任何字段的管理者不会出现在结果里。
- en: "Treats ownership as reference counting: the manager gives up all its claims, and then makes new ones."
  zh: 把所有权看作引用计数：管理者先放弃全部认领，再重新认领。
- en: Sends the requests of each phase at once, and writes the inventory only when it changes.
  zh: 每个阶段的请求同时发出，名录只在变化时写入。
