# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 7. What happens to objects between a client and etcd.
  zh: 阶段 7：对象在客户端与 etcd 之间经过的处理。
- en: Tidies up an object that a client has sent, in place. Returns the paths of the unknown fields that were removed.
  zh: 就地整理客户端发来的对象。返回被删除的未知字段的路径。
- en: Returns the object as it is written to etcd.
  zh: 返回对象写入 etcd 时的样子。
- en: Returns objects from etcd as clients of a version see them. Does not change the objects it is given.
  zh: 返回某个版本的客户端看到的对象。不修改传入的对象。
- en: "The program that a definition with `conversion.strategy: Webhook` names, at the other end of a connection. Given."
  zh: "`conversion.strategy: Webhook` 的定义所指定的程序，在连接的另一端。已给出。"
- en: Converts objects and returns them in the same order. Its authors may have made mistakes.
  zh: 转换对象，按原来的顺序返回。它的作者可能写错。
- en: "@param apiVersion the wanted version, with its group: `example.com/v2`"
  zh: "@param apiVersion 目标版本，带组名：`example.com/v2`"
- en: Stage 5. Brings objects from one version of their kind to another.
  zh: 阶段 5：把对象从一个版本转换到另一个版本。
- en: Returns the objects in the wanted version, in the same order. Does not change the objects it is given. Rejects if the webhook's answer cannot be right.
  zh: 按原来的顺序返回目标版本的对象。不修改传入的对象。如果 webhook 的响应明显不对，就拒绝（reject）。
- en: "@param version without the group: `v2`"
  zh: "@param version 不带组名：`v2`"
- en: Stage 2. Fills in the schema's defaults where a field is missing, in place.
  zh: 阶段 2：就地给缺少的字段填充 schema 里的默认值。
- en: Stage 2. Removes null where it is no valid value and there is no default to replace it, in place.
  zh: 阶段 2：如果字段不允许为 null，又没有默认值可以替换，就地删除 null。
- en: What a text of each format looks like. Formats that are not here are not checked.
  zh: 各种格式的文本应有的样子。这里没有的格式不检查。
- en: Whether a text is of a format such as `date-time`, `ipv4` or `uuid`. Given.
  zh: 文本是否符合某种格式，例如 `date-time`、`ipv4` 或 `uuid`。已给出。
- en: The issuers' prefixes, and Luhn's check digit.
  zh: 发卡机构的前缀，以及 Luhn 校验位。
- en: Integers are not larger than this.
  zh: 整数不会大于这个数。
- en: The type of a JSON value as schemas name it. 3 is an `integer`, 3.5 a `number`.
  zh: JSON 值在 schema 中的类型名。3 是 `integer`，3.5 是 `number`。
- en: 'A value has the wrong type: `spec.replicas in body must be of type integer: "string"`.'
  zh: '值的类型不对：`spec.replicas in body must be of type integer: "string"`。'
- en: A value is not among the allowed ones.
  zh: 值不在允许的范围内。
- en: "Checks a value's size, range and form: `minimum`, `maxLength`, `pattern`, `format`, `maxItems` and the like. Does not check its type, and does not look into it. After kube-openapi pkg/validation/validate. Given."
  zh: 检查值的大小、范围和形式：`minimum`、`maxLength`、`pattern`、`format`、`maxItems` 等。不检查类型，也不检查里面的内容。参照 kube-openapi pkg/validation/validate。已给出。
- en: Checks `anyOf`, `oneOf`, `allOf` and `not`. `errorsOf` has to return what one of their schemas finds wrong with the value. Given.
  zh: 检查 `anyOf`、`oneOf`、`allOf` 和 `not`。`errorsOf` 要返回其中一个 schema 在这个值上发现的错误。已给出。
- en: The errors of the schema that fits best.
  zh: 最接近符合的那个 schema 发现的错误。
- en: The exception's message is left out because it differs between JavaScript engines.
  zh: 不附带异常消息，因为它因 JavaScript 引擎而异。
- en: Reports the first problem with a text's length or form, and whether it is of the right format.
  zh: 报告文本长度或形式上的第一个问题，以及格式是否正确。
- en: Whether a number fits the schema's type and format, such as `int32`.
  zh: 数字是否符合 schema 的类型和格式，例如 `int32`。
- en: Stage 1. Removes all fields that the schema does not know, in place. Returns their paths, such as `spec.replica` or `spec.users[0].nam`.
  zh: 阶段 1：就地删除 schema 里没有的所有字段。返回它们的路径，例如 `spec.replica` 或 `spec.users[0].nam`。
- en: "@param isResourceRoot the value is a whole Kubernetes object: its apiVersion, kind and metadata stay"
  zh: "@param isResourceRoot 这个值是完整的 Kubernetes 对象：保留它的 apiVersion、kind 和 metadata"
- en: A JSON object, such as a custom resource or a part of one.
  zh: 一个 JSON 对象，例如自定义资源或它的一部分。
- en: "Whether a value is a JSON object: neither an array nor null."
  zh: 值是否为 JSON 对象：不是数组，也不是 null。
- en: What every Kubernetes object has. Schemas do not need to name these fields.
  zh: 每个 Kubernetes 对象都有的字段。schema 里不用写。
- en: "What a schema says of one field: its own schema if it is among the `properties`, or that of all fields if the object is a map (`additionalProperties`). Undefined if the schema does not know the field."
  zh: schema 对某个字段的规定：如果在 `properties` 里，就是它自己的 schema；如果对象是映射（`additionalProperties`），就是所有字段共用的那个。schema 不认识这个字段时返回 undefined。
- en: A map of anything, null too.
  zh: 什么值都行的映射，包括 null。
- en: "A schema that stands in another one's `allOf`, `anyOf`, `oneOf` or `not`, with its path: `spec.allOf[0]`."
  zh: 写在另一个 schema 的 `allOf`、`anyOf`、`oneOf` 或 `not` 里的 schema，以及它的路径：`spec.allOf[0]`。
- en: All schemas in a schema's `allOf`, `anyOf`, `oneOf` and `not`.
  zh: 一个 schema 的 `allOf`、`anyOf`、`oneOf` 和 `not` 里的所有 schema。
- en: "The schema without the one case in which a branch may name types: `anyOf: [{ type: integer }, { type: string }]`."
  zh: "去掉唯一可以在分支里写类型的形式之后的 schema：`anyOf: [{ type: integer }, { type: string }]`。"
- en: 'The keywords of a schema that say what a value consists of, and not which values are valid: `["type", "default"]`.'
  zh: schema 中定义结构、而不是限制取值的关键字：`["type", "default"]`。
- en: Stage 5. Returns the new `status.storedVersions` of a definition that has these versions now.
  zh: 阶段 5：定义改成这些版本之后，返回新的 `status.storedVersions`。
- en: "@param storedVersions its value so far"
  zh: "@param storedVersions 它原来的值"
- en: Stage 5. Returns what is wrong with a definition that has these `versions`, if objects may be stored in `storedVersions`.
  zh: 阶段 5：如果对象可能以 `storedVersions` 中的版本存储，而定义有这些 `versions`，返回其中的错误。
- en: "@param path where `storedVersions` stands"
  zh: "@param path `storedVersions` 所在的位置"
- en: Stage 6. Prepares a new object for being stored, in place.
  zh: 阶段 6：在存储新对象之前，就地作好准备。
- en: Stage 6. Prepares a changed object for being stored, in place.
  zh: 阶段 6：在存储修改后的对象之前，就地作好准备。
- en: "@param object what the client has sent"
  zh: "@param object 客户端发来的对象"
- en: "@param old what is stored so far; it must not change"
  zh: "@param old 已经存储的对象；不能修改"
- en: "Stage 6. The same for what was sent to the subresource: `PUT …/databases/main/status`."
  zh: 阶段 6：同上，用于发往子资源的请求：`PUT …/databases/main/status`。
- en: Stage 4. Returns everything that keeps a schema from being structural.
  zh: 阶段 4：返回使 schema 不是结构化 schema 的所有问题。
- en: '@param path where the schema stands; `""` for one on its own'
  zh: '@param path schema 所在的位置；单独的 schema 为 `""`'
- en: "@param place the schema is that of a whole object, of a field, or of a list's items"
  zh: "@param place 这个 schema 属于整个对象、一个字段，还是列表的元素"
- en: Stage 3. Returns everything that is wrong with a value.
  zh: 阶段 3：返回一个值的所有错误。
- en: '@param path where the value stands, such as `spec.replicas`; `""` for a whole object'
  zh: '@param path 值所在的位置，例如 `spec.replicas`；整个对象为 `""`'
- en: "@param old the value before an update; undefined if there was none"
  zh: "@param old 更新之前的值；原来没有时为 undefined"
