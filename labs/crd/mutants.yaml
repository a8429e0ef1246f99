any-value-will-do:
  killed-by: validation.enum
  mistake:
    en: Accepts values that are not in the enum.
    zh: 接受了不在 enum 里的值。
  changes:
    - file: validation.ts
      from: if (schema.enum !== undefined && !schema.enum.some((one) => deepEqual(one, value)))
      to: if (schema.enum !== undefined && schema.enum.length === 0)

appends-to-given-versions:
  killed-by: versions.stored
  mistake:
    en: Appends the storage version to the caller's list.
    zh: 直接把存储版本追加到了调用方的列表里。
  changes:
    - file: stored_versions.ts
      from: "[...storedVersions, storage]"
      to: ((storedVersions as string[]).push(storage), [...storedVersions])

branches-half-way:
  killed-by: structural.inside-branches
  mistake:
    en: Does not check items inside allOf, anyOf, oneOf and not.
    zh: 没有检查 allOf、anyOf、oneOf 和 not 内部的 items。
  changes:
    - file: structural.ts
      from: |2
            ...(schema.items === undefined ? [] : branchErrors(fieldChild(path, "items"), schema.items)),
      to: ""

calls-for-nothing:
  killed-by: versions.webhook
  mistake:
    en: Calls the webhook even if no object needs to be converted.
    zh: 没有对象需要转换时也调用 Webhook。
  changes:
    - file: converter.ts
      from: if (others.length === 0) return objects;
      to: ""

converts-in-place:
  killed-by: versions.none
  mistake:
    en: Sets the apiVersion on the objects that it was given.
    zh: 直接修改了传入对象的 apiVersion。
  changes:
    - file: converter.ts
      from: ({ ...object, apiVersion })
      to: Object.assign(object, { apiVersion })

counts-every-update:
  killed-by: status.generation
  mistake:
    en: Increments the generation on metadata changes, so a new label triggers every controller.
    zh: metadata 变化也增加 generation，加个标签就会触发所有控制器。
  changes:
    - file: strategy.ts
      from: "generation: deepEqual(content, before) ? generation : generation + 1,"
      to: "generation: deepEqual(object, old) ? generation : generation + 1,"

defaults-after-conversion:
  killed-by: codec.encode
  mistake:
    en: Fills in the defaults of the version that an object was converted to.
    zh: 转换之后又填入了目标版本的默认值。
  changes:
    - file: codec.ts
      from: of converted) this.#tidy(object)
      to: of converted) this.decode(object)

defaults-before-pruning:
  killed-by: codec.decode
  mistake:
    en: Removes unknown fields in decode without returning their paths.
    zh: decode 删除了未知字段，却没有返回它们的路径。
  changes:
    - file: codec.ts
      from: |2
            const unknown = this.#tidy(object);
      to: ""
    - file: codec.ts
      from: |2
            applyDefaults(object, this.#schemaFor(object));
            return unknown;
      to: |2
            applyDefaults(object, this.#schemaFor(object));
            return this.#tidy(object) && [];

defaults-on-top-only:
  killed-by: defaulting.depth
  mistake:
    en: Applies defaults only to top-level fields.
    zh: 只给顶层字段填充默认值。
  changes:
    - file: defaulting.ts
      from: |2
            applyDefaults(value[field], known);
      to: ""

drops-every-null:
  killed-by: defaulting.drop-nulls
  mistake:
    en: Removes null from nullable fields too.
    zh: 连 nullable 字段的 null 也删除了。
  changes:
    - file: defaulting.ts
      from: if (inner === null && known && !known.nullable && !hasDefault(known)) delete value[field];
      to: if (inner === null && known && !hasDefault(known)) delete value[field];

drops-null-items:
  killed-by: defaulting.drop-nulls
  mistake:
    en: Removes null items from lists, which shifts the other items.
    zh: 删掉了列表里为 null 的元素，其他元素的位置因此改变。
  changes:
    - file: defaulting.ts
      from: if (Array.isArray(value)) value.forEach((item) => dropNulls(item, schema?.items));
      to: |-
        if (Array.isArray(value)) {
          while (value.includes(null)) value.splice(value.indexOf(null), 1);
          value.forEach((item) => dropNulls(item, schema?.items));
        }

falsy-is-missing:
  killed-by: defaulting.present
  mistake:
    en: Treats 0, false and the empty string as missing, so users cannot scale to 0.
    zh: 把 0、false 和空字符串当成缺失，用户无法把副本数设为 0。
  changes:
    - file: defaulting.ts
      from: return value === undefined || (value === null && !schema?.nullable);
      to: return !value || (value === null && !schema?.nullable);

forgets-old-versions:
  killed-by: versions.stored
  mistake:
    en: Keeps only the newest storage version, although older objects have not been migrated.
    zh: 只记录最新的存储版本，而旧对象还没有迁移。
  changes:
    - file: stored_versions.ts
      from: ": [...storedVersions, storage];"
      to: ": [storage];"

generation-only-for-spec:
  killed-by: status.any-field
  mistake:
    en: Compares only spec and status, so a change to another top-level field does not increment the generation.
    zh: 只比较 spec 和 status，其他顶层字段变化时 generation 不会增加。
  changes:
    - file: strategy.ts
      from: |2
          const { metadata: _new, ...content } = object;
          const { metadata: _old, ...before } = old;
      to: |2
          const content = [object["spec"], object.status];
          const before = [old["spec"], old.status];

integers-are-no-numbers:
  killed-by: validation.numbers
  mistake:
    en: Rejects an integer where the schema expects a number.
    zh: schema 要求 number 时，拒绝了整数。
  changes:
    - file: validation.ts
      from: |2
            (types.includes("number") && typeOf(value) === "integer") ||
      to: ""

items-optional:
  killed-by: structural.root
  mistake:
    en: Accepts an array schema without items.
    zh: 接受了没有 items 的 array schema。
  changes:
    - file: structural.ts
      from: if (type === "array" && items === undefined)
      to: if (type === "array" && items === null)

keeps-all-below:
  killed-by: pruning.preserve
  mistake:
    en: Applies x-kubernetes-preserve-unknown-fields to nested objects that have their own schemas.
    zh: 把 x-kubernetes-preserve-unknown-fields 也用在了有自己 schema 的内层对象上。
  changes:
    - file: pruning.ts
      from: |2
                if (known !== undefined) visit(fieldChild(path, field), inner, known);
      to: |2
                if (known !== undefined)
                  visit(fieldChild(path, field), inner, known, keepsUnknown || undefined);

keeps-typos:
  killed-by: pruning.unknown
  mistake:
    en: Reports unknown fields but does not remove them.
    zh: 报告了未知字段，却没有删除。
  changes:
    - file: pruning.ts
      from: |2
                  delete value[field];
      to: ""

limits-unchecked:
  killed-by: validation.keywords
  mistake:
    en: Checks types and fields, but not keywords such as minimum and pattern.
    zh: 检查了类型和字段，却漏掉了 minimum、pattern 等关键字。
  changes:
    - file: validation.ts
      from: |2
          found.push(...keywordErrors(path, value, schema));
      to: ""

list-item-default-shared:
  killed-by: defaulting.copy
  mistake:
    en: Does not copy the default for a null list item, so items share one object with the schema.
    zh: 给 null 元素填默认值时没有复制，各元素与 schema 共用同一个对象。
  changes:
    - file: defaulting.ts
      from: if (lacks(item, schema.items)) value[i] = deepCopy(schema.items?.default);
      to: if (lacks(item, schema.items)) value[i] = schema.items?.default;

locks-old-objects:
  killed-by: validation.unchanged
  mistake:
    en: Revalidates unchanged values, so old objects cannot be updated once the schema becomes stricter.
    zh: 没有改动的值也重新校验，schema 变严之后旧对象就无法更新。
  changes:
    - file: validation.ts
      from: if (old !== undefined && deepEqual(value, old)) return [];
      to: if (old !== undefined && path === "" && deepEqual(value, old)) return [];

loses-the-index:
  killed-by: validation.fields
  mistake:
    en: Leaves the item's index out of the path of an error in a list.
    zh: 列表里的错误路径没有带上元素的下标。
  changes:
    - file: validation.ts
      from: found.push(...validateValue(fieldKey(path, i), item, items, oldItem(item, schema, old))),
      to: found.push(...validateValue(path, item, items, oldItem(item, schema, old))),

makes-up-parents:
  killed-by: defaulting.parent
  mistake:
    en: Creates missing objects just to hold their fields' defaults.
    zh: 为了填充内部字段的默认值，创建了原本不存在的对象。
  changes:
    - file: defaulting.ts
      from: |2
            const known = schemaOf(schema, field);
      to: |2
            const known = schemaOf(schema, field);
            if (value[field] === undefined && known?.properties) value[field] = {};

metadata-everywhere:
  killed-by: pruning.metadata
  mistake:
    en: Keeps every field named metadata, at any depth.
    zh: 保留了所有名为 metadata 的字段，不管它在哪一层。
  changes:
    - file: pruning.ts
      from: if (schema["x-kubernetes-embedded-resource"] && metaFields.includes(field)) continue;
      to: if (metaFields.includes(field)) continue;

names-for-paths:
  killed-by: pruning.paths
  mistake:
    en: Returns the names of removed fields instead of their full paths.
    zh: 返回的是被删除字段的名称，而不是完整路径。
  changes:
    - file: pruning.ts
      from: pruned.push(fieldChild(path, field));
      to: pruned.push(field);

no-defaults-on-reading:
  killed-by: codec.read
  mistake:
    en: Does not apply defaults on read, so objects stored before a default was added never get it.
    zh: 读取时没有填充默认值，早先存储的对象得不到后来添加的默认值。
  changes:
    - file: codec.ts
      from: for (const object of objects) this.decode(object);
      to: for (const object of objects) this.#tidy(object);

no-defaults:
  killed-by: defaulting.missing
  mistake:
    en: Applies defaults only to null values, not to missing fields.
    zh: 只给 null 填充默认值，没有处理缺少的字段。
  changes:
    - file: defaulting.ts
      from: return value === undefined || (value === null && !schema?.nullable);
      to: return value === null && !schema?.nullable;

nothing-is-required:
  killed-by: validation.required
  mistake:
    en: Iterates only over the fields that are present, so it never notices a missing required field.
    zh: 只遍历已有的字段，发现不了缺少的 required 字段。
  changes:
    - file: validation.ts
      from: for (const field of schema.required ?? [])
      to: for (const field of [] as string[])

null-is-a-value:
  killed-by: defaulting.null
  mistake:
    en: Leaves null in fields that are not nullable, so validation later rejects the object.
    zh: 不允许为 null 的字段里留下了 null，对象随后会被校验拒绝。
  changes:
    - file: defaulting.ts
      from: return value === undefined || (value === null && !schema?.nullable);
      to: return value === undefined;

null-is-welcome:
  killed-by: validation.null
  mistake:
    en: Accepts null even where the schema is not nullable.
    zh: schema 没有写 nullable，也接受了 null。
  changes:
    - file: validation.ts
      from: (value === null && schema.nullable === true);
      to: value === null;

one-call-each:
  killed-by: versions.webhook
  mistake:
    en: Calls the webhook once per object instead of once per list.
    zh: 每个对象都单独调用一次 webhook，而不是整个列表调用一次。
  changes:
    - file: converter.ts
      from: |2
            const converted = await this.#webhook.convert(deepCopy(others), apiVersion);
      to: |2
            const converted: CustomResource[] = [];
            for (const object of others)
              converted.push(...(await this.#webhook.convert([deepCopy(object)], apiVersion)));

reads-in-place:
  killed-by: codec.read
  mistake:
    en: Cleans up and defaults the cached objects instead of copies.
    zh: 直接清理缓存里的对象并填入默认值，没有先复制。
  changes:
    - file: codec.ts
      from: deepCopy(stored)
      to: stored

removes-stored-version:
  killed-by: versions.errors
  mistake:
    en: Allows removing a version in which objects are still stored, which makes them unreadable.
    zh: 允许删除仍有对象存储的版本，这些对象将无法读取。
  changes:
    - file: stored_versions.ts
      from: versions.some(({ name }) => name === stored)
      to: versions.length > 0

required-null-is-missing:
  killed-by: validation.required
  mistake:
    en: Treats a required field that is null as missing, even if it is nullable.
    zh: 把值为 null 的 required 字段当成缺失，即使它允许为 null。
  changes:
    - file: validation.ts
      from: |2
              if (!Object.hasOwn(value, field)) found.push(fieldRequired(fieldChild(path, field)));
      to: |2
              if (value[field] === undefined || value[field] === null)
                found.push(fieldRequired(fieldChild(path, field)));

root-only:
  killed-by: pruning.embedded
  mistake:
    en: Ignores x-kubernetes-embedded-resource, so embedded objects lose their metadata.
    zh: 忽略了 x-kubernetes-embedded-resource，内嵌对象的 metadata 被裁剪掉了。
  changes:
    - file: pruning.ts
      from: if (schema["x-kubernetes-embedded-resource"] && metaFields.includes(field)) continue;
      to: if (isResourceRoot && path === "" && metaFields.includes(field)) continue;

shares-defaults:
  killed-by: defaulting.copy
  mistake:
    en: Uses the schema's default without copying it, so changing one object changes the default for all.
    zh: 直接使用 schema 里的默认值而没有复制，修改一个对象就会影响所有对象。
  changes:
    - file: defaulting.ts
      from: if (lacks(value[field], known)) value[field] = deepCopy(known?.default);
      to: if (lacks(value[field], known)) value[field] = known?.default;

spec-counts-only:
  killed-by: status.without
  mistake:
    en: Compares only spec for the generation, although a custom resource can keep its desired state in any field.
    zh: 判断 generation 时只比较 spec，而自定义资源的期望状态可以放在任何字段里。
  changes:
    - file: strategy.ts
      from: "generation: deepEqual(content, before) ? generation : generation + 1,"
      to: "generation: deepEqual(content.spec, before.spec) ? generation : generation + 1,"

status-by-update:
  killed-by: status.update
  mistake:
    en: Lets an ordinary update overwrite the status that the controller wrote.
    zh: 普通的更新也能覆盖控制器写入的 status。
  changes:
    - file: strategy.ts
      from: |2
          if (hasStatusSubresource) takeStatus(object, old);
      to: ""

status-from-the-start:
  killed-by: status.create
  mistake:
    en: Keeps the status that a client sends with a new object.
    zh: 保留了客户端在新对象里写的 status。
  changes:
    - file: strategy.ts
      from: |2
          if (hasStatusSubresource) delete object.status;
      to: ""

status-takes-all:
  killed-by: status.subresource
  mistake:
    en: Lets the status subresource change the spec, which the user may not have permission to do.
    zh: 通过 status 子资源也能修改 spec，而用户可能没有这个权限。
  changes:
    - file: strategy.ts
      from: |2
          for (const field of Object.keys(object)) delete object[field];
          Object.assign(object, deepCopy(old));
      to: |2
          object.metadata = { ...old.metadata };

stays-in-its-version:
  killed-by: versions.none
  mistake:
    en: Returns objects with their stored apiVersion instead of the requested one.
    zh: 返回的对象仍是存储时的 apiVersion，而不是请求的版本。
  changes:
    - file: converter.ts
      from: |2
            if (this.#crd.spec.conversion?.strategy !== "Webhook")
              return objects.map((object) => ({ ...object, apiVersion }));
      to: |2
            if (this.#crd.spec.conversion?.strategy !== "Webhook") return objects;

stores-unknown-fields:
  killed-by: codec.encode
  mistake:
    en: Does not prune after conversion, so fields unknown to the storage version are written to etcd.
    zh: 转换之后没有裁剪，存储版本没有的字段也被写入了 etcd。
  changes:
    - file: codec.ts
      from: |2
            for (const object of converted) this.#tidy(object);
      to: ""

top-level-only:
  killed-by: pruning.depth
  mistake:
    en: Prunes only top-level fields, so typos inside spec go unnoticed.
    zh: 只裁剪顶层字段，spec 里拼错的字段不会被发现。
  changes:
    - file: pruning.ts
      from: if (known !== undefined) visit(fieldChild(path, field), inner, known);
      to: if (known !== undefined) continue;

trusts-metadata:
  killed-by: versions.metadata
  mistake:
    en: Accepts all metadata from the webhook, so a conversion can drop a finalizer.
    zh: 全盘接受 webhook 返回的元数据，转换时可能丢失 finalizer。
  changes:
    - file: converter.ts
      from: |2
            metadata: { ...metadata, ...(labels && { labels }), ...(annotations && { annotations }) },
      to: |2
            metadata: {
              ...metadata,
              ...converted.metadata,
              ...(labels && { labels }),
              ...(annotations && { annotations }),
            },

trusts-names:
  killed-by: versions.mistakes
  mistake:
    en: Accepts a converted object whose name differs from the original's.
    zh: 转换后的对象名称与原对象不同，也被接受了。
  changes:
    - file: converter.ts
      from: for (const field of ["name", "namespace", "uid"] as const)
      to: for (const field of ["namespace"] as const)

type-always:
  killed-by: structural.any-type
  mistake:
    en: Requires a type even where none is needed, such as for an int-or-string field.
    zh: 连 int-or-string 这类不需要 type 的字段也要求写 type。
  changes:
    - file: structural.ts
      from: if (type === "" && !anyType) found.push(fieldRequired(fieldChild(path, "type"), places[place]));
      to: if (type === "") found.push(fieldRequired(fieldChild(path, "type"), places[place]));

types-in-branches:
  killed-by: structural.branches
  mistake:
    en: Accepts types and defaults inside anyOf, which a structural schema forbids.
    zh: 接受了 anyOf 里的 type 和 default，而结构化 schema 不允许这样写。
  changes:
    - file: structural.ts
      from: |2
          found.push(...branches.flatMap((branch) => branchErrors(branch.path, branch.schema)));
      to: ""

types-unchecked:
  killed-by: validation.type
  mistake:
    en: Stops at a value of the wrong type without reporting it.
    zh: 遇到类型不对的值就停止，却没有报错。
  changes:
    - file: validation.ts
      from: if (!fits) found.push(typeError(path, value, types));
      to: if (!fits) return found;

untyped-items:
  killed-by: structural.types
  mistake:
    en: Does not require a type for a list's items.
    zh: 没有要求列表的元素写明 type。
  changes:
    - file: structural.ts
      from: |2
          if (type === "" && !anyType) found.push(fieldRequired(fieldChild(path, "type"), places[place]));
      to: |2
          if (type === "" && place !== "item" && !anyType)
            found.push(fieldRequired(fieldChild(path, "type"), places[place]));

validates-the-unknown:
  killed-by: structural.complete
  mistake:
    en: Accepts restrictions on fields that the outer schema does not define, although they are pruned before validation.
    zh: 允许限制外层 schema 没有定义的字段，而这些字段在校验之前就会被裁剪掉。
  changes:
    - file: structural.ts
      from: if (place === "root")
      to: if (place !== "root")

values-of-maps-stay:
  killed-by: pruning.map
  mistake:
    en: Does not prune the values of maps.
    zh: 没有裁剪 map 的值。
  changes:
    - file: pruning.ts
      from: |2
                if (schema["x-kubernetes-embedded-resource"] && metaFields.includes(field)) continue;
      to: |2
                if (schema["x-kubernetes-embedded-resource"] && metaFields.includes(field)) continue;
                if (schema.additionalProperties !== undefined) continue;
