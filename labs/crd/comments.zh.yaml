# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 7. Processes objects on their way between clients and etcd.
  zh: 阶段 7：对象在客户端与 etcd 之间经过的处理。
- en: Prunes and defaults an object from a client, in place. Returns the paths of the unknown fields that were removed.
  zh: 就地裁剪客户端发来的对象并填充默认值，返回被删除的未知字段的路径。
- en: Returns the object in the form in which it is stored in etcd.
  zh: 返回对象写入 etcd 时的形式。
- en: Returns stored objects as a client of `version` should see them. Does not modify its input.
  zh: 把存储的对象转换成 `version` 版本的客户端应看到的形式。不修改传入的对象。
- en: "Given. A client for the webhook of a CRD with `conversion.strategy: Webhook`."
  zh: "已给出。转换 webhook 的客户端，用于 `conversion.strategy: Webhook` 的 CRD。"
- en: Converts objects and returns them in the same order. The webhook may have bugs, so check its results.
  zh: 转换对象，按原来的顺序返回。webhook 可能有 bug，结果需要检查。
- en: "@param apiVersion the target version, including the group, such as `example.com/v2`"
  zh: "@param apiVersion 目标版本，带组名：`example.com/v2`"
- en: Stage 5. Converts objects between the versions of their kind.
  zh: 阶段 5：把对象从一个版本转换到另一个版本。
- en: Returns the objects in the target version, in the same order. Does not modify its input. Rejects if the webhook's response is invalid.
  zh: 按原来的顺序返回目标版本的对象，不修改传入的对象。webhook 的响应无效时抛出错误。
- en: "@param version the target version, without the group, such as `v2`"
  zh: "@param version 目标版本，不带组名，例如 `v2`"
- en: Stage 2. Fills in missing fields with the schema's defaults, in place.
  zh: 阶段 2：就地给缺少的字段填充 schema 里的默认值。
- en: Stage 2. Removes null fields that are not nullable and have no default, in place.
  zh: 阶段 2：就地删除值为 null、但既不允许为 null 又没有默认值的字段。
- en: The check for each string format. Formats not listed here are not checked.
  zh: 各种字符串格式的检查方法。没有列出的格式不检查。
- en: Given. Whether a string matches a format such as `date-time`, `ipv4` or `uuid`.
  zh: 已给出。字符串是否符合某种格式，例如 `date-time`、`ipv4` 或 `uuid`。
- en: Checks the issuer prefix and the Luhn check digit.
  zh: 检查发卡机构前缀和 Luhn 校验位。
- en: The upper bound for integers.
  zh: 整数的上限。
- en: Returns the schema type of a JSON value. For example, 3 is an `integer` and 3.5 is a `number`.
  zh: JSON 值在 schema 中的类型名。3 是 `integer`，3.5 是 `number`。
- en: 'Builds the error for a value of the wrong type, such as `spec.replicas in body must be of type integer: "string"`.'
  zh: '生成类型错误，例如 `spec.replicas in body must be of type integer: "string"`。'
- en: Builds the error for a value that is not in the enum.
  zh: 生成“值不在 enum 中”的错误。
- en: Given. Checks keywords such as `minimum`, `maxLength`, `pattern`, `format` and `maxItems`. Does not check the value's type, or recurse into it. Modeled on kube-openapi pkg/validation/validate.
  zh: 已给出。检查 `minimum`、`maxLength`、`pattern`、`format`、`maxItems` 等关键字。不检查类型，也不递归检查内部的值。参照 kube-openapi pkg/validation/validate。
- en: Given. Checks `anyOf`, `oneOf`, `allOf` and `not`. `errorsOf` must validate the value against one subschema and return the errors.
  zh: 已给出。检查 `anyOf`、`oneOf`、`allOf` 和 `not`。`errorsOf` 负责按一个子 schema 校验该值并返回错误。
- en: Picks the errors of the subschema that came closest to matching.
  zh: 取最接近匹配的那个子 schema 的错误。
- en: The exception's message is left out because it differs between JavaScript engines.
  zh: 不附带异常消息，因为它因 JavaScript 引擎而异。
- en: Reports the first length or pattern error in a string, plus any format error.
  zh: 报告字符串的第一个长度或 pattern 错误，以及 format 错误。
- en: Checks that a number fits the schema's type and format, such as `int32`.
  zh: 数字是否符合 schema 的类型和格式，例如 `int32`。
- en: Stage 1. Removes all fields that the schema does not define, in place. Returns their paths, such as `spec.replica` or `spec.users[0].nam`.
  zh: 阶段 1：就地删除 schema 里没有的所有字段。返回它们的路径，例如 `spec.replica` 或 `spec.users[0].nam`。
- en: "@param isResourceRoot whether the value is a whole Kubernetes object, which keeps its apiVersion, kind and metadata"
  zh: "@param isResourceRoot 值是否为完整的 Kubernetes 对象；如果是，保留 apiVersion、kind 和 metadata"
- en: A JSON object, such as a custom resource or part of one.
  zh: 一个 JSON 对象，例如自定义资源或它的一部分。
- en: "Whether a value is a JSON object: neither an array nor null."
  zh: 值是否为 JSON 对象：不是数组，也不是 null。
- en: The fields that every Kubernetes object has. Schemas do not need to define them.
  zh: 每个 Kubernetes 对象都有的字段。schema 里不用写。
- en: "Returns the schema of one field: its entry in `properties`, or `additionalProperties` if the object is a map. Returns undefined for an unknown field."
  zh: 返回某个字段的 schema：取自 `properties`；对象是 map 时取 `additionalProperties`。字段未知时返回 undefined。
- en: A map whose values can be anything, including null.
  zh: map 的值可以是任意类型，包括 null。
- en: A subschema of `allOf`, `anyOf`, `oneOf` or `not`, with its path, such as `spec.allOf[0]`.
  zh: "`allOf`、`anyOf`、`oneOf` 或 `not` 里的一个子 schema，以及它的路径，例如 `spec.allOf[0]`。"
- en: Returns the subschemas of `allOf`, `anyOf`, `oneOf` and `not`.
  zh: 返回 `allOf`、`anyOf`、`oneOf` 和 `not` 里的所有子 schema。
- en: "Returns the schema without `anyOf: [{ type: integer }, { type: string }]`, the only case in which a subschema may set a type."
  zh: "去掉 schema 中的 `anyOf: [{ type: integer }, { type: string }]` 后返回。子 schema 只有在这种写法里才允许写 type。"
- en: Returns the schema's keywords that define structure instead of restricting values, such as `["type", "default"]`.
  zh: 返回 schema 中用来定义结构（而非限制取值）的关键字，例如 `["type", "default"]`。
- en: Stage 5. Returns the new `status.storedVersions` after a CRD's versions change.
  zh: 阶段 5：CRD 的版本变化后，返回新的 `status.storedVersions`。
- en: "@param storedVersions the list before the change"
  zh: "@param storedVersions 变化之前的列表"
- en: Stage 5. Checks a CRD's `versions` against `storedVersions`, the versions in which objects may still be stored. Returns the errors.
  zh: 阶段 5：检查 CRD 的 `versions` 与 `storedVersions`（可能仍有对象以这些版本存储）是否一致，返回错误列表。
- en: "@param path the field path of `storedVersions`"
  zh: "@param path `storedVersions` 的字段路径"
- en: Stage 6. Prepares a new object for storage, in place.
  zh: 阶段 6：新对象写入存储之前的处理，就地修改。
- en: Stage 6. Prepares an updated object for storage, in place.
  zh: 阶段 6：更新后的对象写入存储之前的处理，就地修改。
- en: "@param object the object that the client sent"
  zh: "@param object 客户端发来的对象"
- en: "@param old the stored object, which must not be modified"
  zh: "@param old 已经存储的对象；不能修改"
- en: Stage 6. Prepares an update to the status subresource (`PUT …/databases/main/status`), in place.
  zh: 阶段 6：更新 status 子资源（`PUT …/databases/main/status`）之前的处理，就地修改。
- en: Stage 4. Checks that a schema is structural, and returns all the errors.
  zh: 阶段 4：检查 schema 是否为结构化 schema，返回所有错误。
- en: "@param path the schema's field path, or `\"\"` for a standalone schema"
  zh: '@param path schema 的字段路径；单独的 schema 为 `""`'
- en: "@param place whether the schema describes the root object, a field, or a list's items"
  zh: "@param place 这个 schema 描述的是根对象、字段，还是列表的元素"
- en: Stage 3. Validates a value against a schema, and returns all the errors.
  zh: 阶段 3：按 schema 校验一个值，返回所有错误。
- en: "@param path the value's field path, such as `spec.replicas`, or `\"\"` for a whole object"
  zh: '@param path 值的字段路径，例如 `spec.replicas`；整个对象为 `""`'
- en: "@param old the value before the update, or undefined if there was none"
  zh: "@param old 更新之前的值；原来没有时为 undefined"
- en: Removes the fields that are not in the schema, at every depth, and returns their paths (apiextensions-apiserver, pkg/apiserver/schema/pruning/algorithm.go). A Kubernetes object (`isResourceRoot`, or `x-kubernetes-embedded-resource` in the schema) always keeps its apiVersion, kind and metadata.
  zh: 删除各个层级上 schema 不认识的字段，并返回它们的路径。对于 Kubernetes 对象（`isResourceRoot`，或者 schema 里标了 `x-kubernetes-embedded-resource`），apiVersion、kind 和 metadata 总是保留。参照 apiextensions-apiserver 的 pkg/apiserver/schema/pruning/algorithm.go。
- en: Upstream never reports a top-level apiVersion, kind or metadata as unknown, even when it removes them.
  zh: 上游即使删除了顶层的 apiVersion、kind 或 metadata，也不会把它们报告为未知字段。
- en: If a list preserves unknown fields, its items preserve them too.
  zh: 列表如果保留未知字段，它的元素也同样保留。
- en: Removes the fields that are null although they are not nullable and have no default (apiextensions-apiserver, pkg/apiserver/schema/defaulting/prunenulls.go).
  zh: 删除那些不允许为 null、又没有默认值的 null 字段。参照 apiextensions-apiserver 的 pkg/apiserver/schema/defaulting/prunenulls.go。
- en: Applies defaults to the fields that are missing, or that are null but not nullable (pkg/apiserver/schema/defaulting/algorithm.go).
  zh: 为缺失的字段，以及不允许为 null 却是 null 的字段填入默认值。参照 pkg/apiserver/schema/defaulting/algorithm.go。
- en: "Whether the value needs its default: the schema has one, and the value is missing, or null but not nullable."
  zh: 这个位置有默认值，而且目前没有有效的值。
- en: A default of null counts as no default.
  zh: 默认值为 null 等于没有默认值。
- en: Returns the value's validation errors (kube-openapi, pkg/validation/validate). A value that equals `old` is skipped, so that existing objects can still be updated after the schema becomes stricter. This is called ratcheting (apiextensions-apiserver, pkg/apiserver/validation/ratcheting.go).
  zh: 返回这个值不符合 schema 的地方。更新时没有变化的部分（与 `old` 相同）不做检查，所以 schema 变严格不会把旧对象锁死。参照 kube-openapi 的 pkg/validation/validate 和 apiextensions-apiserver 的 pkg/apiserver/validation/ratcheting.go。
- en: Finds the previous version of this item in the old list. That is possible only in a list with map keys.
  zh: 返回这个元素在旧列表里对应的元素。只有带 key 的列表才能对应上。
- en: The error message for a missing `type`, by the schema's position.
  zh: schema 所在的位置，以及它在该位置缺少 type 时的报错信息。
- en: Returns the reasons why a schema is not structural (apiextensions-apiserver, pkg/apiserver/schema/validation.go and complete.go). Pruning and defaulting need a structural schema, because only that says for every field whether it is known. The rules for metadata and embedded resources are in labs/crd/definition.
  zh: 返回 schema 不满足结构化要求的原因。只有结构化的 schema 才能确定每个字段是否已知，从而用于裁剪和填默认值。参照 apiextensions-apiserver 的 pkg/apiserver/schema/validation.go 和 complete.go；关于 metadata 和内嵌资源的规则在 labs/crd/definition 里。
- en: A schema inside allOf, anyOf, oneOf or not may only restrict values. This reports the keywords in it that define structure.
  zh: allOf、anyOf、oneOf 和 not 里的 schema 只能限制取值。这个函数报告其中定义了结构的关键字。
- en: Reports the fields and items that a branch mentions but the enclosing schema does not define.
  zh: 找出分支里提到、而外层 schema 没有声明的字段和元素。
- en: Returns the new `status.storedVersions` after the CRD's versions change. It lists every version in which etcd may hold objects.
  zh: 返回 CRD 的版本变化之后新的 `status.storedVersions`，它列出 etcd 里的对象可能属于的所有版本。
- en: Validates `status.storedVersions` against `spec.versions`. Every version that etcd may hold must still be defined (apiextensions-apiserver, pkg/apis/apiextensions/validation, ValidateCustomResourceDefinitionStoredVersions).
  zh: 返回 `status.storedVersions` 和 `spec.versions` 不一致的地方：etcd 里可能存在的每个版本都必须仍然有定义。参照 apiextensions-apiserver 的 pkg/apis/apiextensions/validation，ValidateCustomResourceDefinitionStoredVersions。
- en: Converts objects to another version of their kind (apiextensions-apiserver, pkg/apiserver/conversion). It calls the CRD's conversion webhook if there is one, and otherwise changes only `apiVersion`.
  zh: 把对象从一个版本转换成另一个版本：要么内容保持不变，要么调用定义里指定的 webhook。参照 apiextensions-apiserver 的 pkg/apiserver/conversion。
- en: "@param version the name of one of the CRD's versions, such as `v1`"
  zh: "@param version 定义里的某个版本，例如 `v1`"
- en: Validates the webhook's result, and restores the original metadata. A webhook may change only the labels and annotations in it.
  zh: 校验 webhook 的转换结果，并恢复原对象的 metadata：其中只有标签和注解允许 webhook 修改。
- en: Sets a new object's generation to 1. With the status subresource, it also removes the status (apiextensions-apiserver, pkg/registry/customresource/strategy.go).
  zh: 新对象的 generation 从 1 开始。如果 status 是独立的子资源，新对象不带 status。参照 apiextensions-apiserver 的 pkg/registry/customresource/strategy.go。
- en: Increments the generation if anything outside `metadata` has changed. With the status subresource, it first restores the old status.
  zh: metadata 之外的任何改动都会产生新的 generation。启用了子资源时，status 保持原样。
- en: An update of the status subresource changes only the status, and never the generation (status_strategy.go).
  zh: 通过子资源只能修改 status，generation 永远不变。参照 status_strategy.go。
- en: Keep the client's resourceVersion, because the storage needs it to detect a conflict.
  zh: 保留客户端发来的版本号，是否冲突交给存储层判断。
- en: Converts objects on their way between a client and etcd (apiextensions-apiserver, pkg/apiserver/customresource_handler.go). A schema applies only to objects of its own version, so the order of conversion, pruning and defaulting matters.
  zh: 对象在客户端和 etcd 之间要经过的处理。每个 schema 只适用于自己那个版本的对象，所以顺序很重要。参照 apiextensions-apiserver 的 pkg/apiserver/customresource_handler.go。
- en: Prunes a client's object and applies its defaults, in place. Returns the paths of the unknown fields that it removed.
  zh: 原地裁剪客户端发来的对象，并填入默认值。返回被删除的未知字段的路径。
- en: Returns the object in the storage version, ready to be written to etcd.
  zh: 返回要写入 etcd 的对象，也就是转换成存储版本之后的对象。
- en: Converts objects from etcd to the version that a client requested. Defaults come from the version in which each object was stored.
  zh: 把 etcd 里的对象转换成某个版本的客户端看到的样子。默认值取自对象存储时的那个版本。
- en: Removes unknown fields and invalid nulls. Returns the paths of the unknown fields.
  zh: 删除未知字段和不允许的 null。返回未知字段的路径。
