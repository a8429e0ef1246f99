always-forces:
  killed-by: conflicts.refused
  mistake:
    en: A conflict is never reported, so the last writer wins.
    zh: 从不报告冲突，谁最后写谁赢。
  changes:
    - file: apply.ts
      from: if (conflicts.size > 0 && !force) throw new ConflictError(conflicts);
      to: if (conflicts.size < 0 && !force) throw new ConflictError(conflicts);

applies-in-place:
  killed-by: conflicts.refused
  mistake:
    en: apply writes the manager's fields into live.owners before it has checked for conflicts.
    zh: apply 还没有检查冲突，就把管理者的字段写进了 live.owners。
  changes:
    - file: apply.ts
      from: "  const conflicts = new Map<string, FieldSet>();"
      to: |2-
          (live.owners as Map<string, FieldSet>).set(manager, wanted);
          const conflicts = new Map<string, FieldSet>();

apply-ignores-not-found:
  killed-by: sync.no-namespace
  mistake:
    en: An apply that fails with NotFound counts as a success, so an object can be pruned before its replacement exists.
    zh: 把因 NotFound 失败的 apply 当成了成功，替代者还没就位，旧对象就可能被清理。
  changes:
    - file: sync.ts
      from: |2
            await api.apply(config, { fieldManager, force: true }).catch((error) => errors.push(error));
      to: |2
            await api
              .apply(config, { fieldManager, force: true })
              .catch(ignoreNotFound)
              .catch((error) => errors.push(error));

compares-before-removing:
  killed-by: removal.item
  mistake:
    en: The changes are computed before the removal, so other managers keep fields that no longer exist.
    zh: 在删除之前就计算了差异，别的管理者因此还拥有已不存在的字段。
  changes:
    - file: apply.ts
      from: const changes = type.compare(live.object, object);
      to: const changes = type.compare(live.object, type.merge(live.object, config));

conflicts-with-itself:
  killed-by: conflicts.own
  mistake:
    en: A manager conflicts with its own earlier apply.
    zh: 管理者和自己上一次的 apply 发生冲突。
  changes:
    - file: apply.ts
      from: for (const [name, fields] of others) {
      to: for (const [name, fields] of live.owners) {

drops-labels:
  killed-by: sync.labels
  mistake:
    en: The app's label replaces the manifest's own labels.
    zh: 应用的标签覆盖了清单原有的标签。
  changes:
    - file: sync.ts
      from: "const labels = { ...manifest.metadata?.labels, [appLabel]: app.name };"
      to: "const labels = { [appLabel]: app.name };"

error-means-gone:
  killed-by: prune.any-failure
  mistake:
    en: Any failed read counts as NotFound, so the object leaks.
    zh: 任何读取失败都被当成 NotFound，对象就此遗留。
  changes:
    - file: sync.ts
      from: const live = await api.get(id).catch(ignoreNotFound);
      to: const live = await api.get(id).catch(() => undefined);

first-conflict-only:
  killed-by: conflicts.all
  mistake:
    en: The error names only the first conflicting manager.
    zh: 错误里只列出了第一个冲突的管理者。
  changes:
    - file: apply.ts
      from: if (contested.size > 0) conflicts.set(name, contested);
      to: if (contested.size > 0 && conflicts.size === 0) conflicts.set(name, contested);

force-keeps-owners:
  killed-by: conflicts.force
  mistake:
    en: After a forced apply, the old owners still own the contested fields.
    zh: 强制 apply 之后，原来的所有者仍然拥有那些有争议的字段。
  changes:
    - file: apply.ts
      from: const owners = new Map(recordUpdate(live.owners, manager, changes));
      to: "const owners = new Map(recordUpdate(live.owners, manager, { ...changes, changed: new Set() }));"

force-takes-all:
  killed-by: conflicts.shares
  mistake:
    en: Force also takes the fields whose values are the same.
    zh: force 把取值相同的字段也夺走了。
  changes:
    - file: apply.ts
      from: const owners = new Map(recordUpdate(live.owners, manager, changes));
      to: "const owners = new Map(recordUpdate(live.owners, manager, force ? { ...changes, changed: wanted } : changes));"

gone-is-an-error:
  killed-by: prune.gone
  mistake:
    en: An object that is already gone fails every later sync.
    zh: 对象已经不存在，之后的每次同步都因此失败。
  changes:
    - file: sync.ts
      from: const live = await api.get(id).catch(ignoreNotFound);
      to: const live = await api.get(id);

ignores-annotation:
  killed-by: prune.disabled
  mistake:
    en: An object is pruned although its annotation forbids it.
    zh: 注解已经禁止清理，对象还是被删了。
  changes:
    - file: sync.ts
      from: if (labels?.[appLabel] !== app.name || annotations?.[pruneAnnotation] === "disabled") return;
      to: if (labels?.[appLabel] !== app.name) return;

ignores-other-owners:
  killed-by: removal.shared
  mistake:
    en: A field that one manager leaves out is removed, although another still owns it.
    zh: 一个管理者省略了字段，它就被删除了，尽管别人还拥有它。
  changes:
    - file: apply.ts
      from: const claimed = withParents([...wanted, ...others.flatMap(([, fields]) => [...fields])]);
      to: const claimed = withParents(wanted);

inventory-only-grows:
  killed-by: prune.deletes
  mistake:
    en: A pruned object stays in the inventory.
    zh: 对象已被清理，却还留在名录里。
  changes:
    - file: sync.ts
      from: |2
          await api.writeInventory([...wanted]);
      to: ""

keeps-empty-managers:
  killed-by: owners.empty
  mistake:
    en: A manager that has lost its last field keeps an entry.
    zh: 管理者失去了最后一个字段，条目却还留着。
  changes:
    - file: owners.ts
      from: if (kept.size > 0) result.set(name, kept);
      to: result.set(name, kept);

labels-the-manifest:
  killed-by: sync.applies
  mistake:
    en: sync writes the app's label into the manifest that it was given.
    zh: sync 把应用的标签直接写进了传入的清单。
  changes:
    - file: sync.ts
      from: "const config: KubernetesObject = { ...manifest, metadata: { ...manifest.metadata, labels } };"
      to: |2-
        const config: KubernetesObject = manifest;
            config.metadata = { ...manifest.metadata, labels };

leaves-empty-parents:
  killed-by: removal.parents
  mistake:
    en: An enclosing field stays behind after its last member has been removed.
    zh: 最后一个成员删除之后，外层字段还留在原处。
  changes:
    - file: apply.ts
      from: const previous = withParents(live.owners.get(manager) ?? []);
      to: const previous = live.owners.get(manager) ?? [];

never-forces:
  killed-by: sync.drift
  mistake:
    en: The sync applies without force, so one change by hand blocks it forever.
    zh: 同步时不带 force，一次手动修改就能让它永远卡住。
  changes:
    - file: sync.ts
      from: "await api.apply(config, { fieldManager, force: true }).catch((error) => errors.push(error));"
      to: "await api.apply(config, { fieldManager, force: false }).catch((error) => errors.push(error));"

never-removes:
  killed-by: removal.last-owner
  mistake:
    en: A field that its last owner leaves out stays forever.
    zh: 最后一个所有者已经省略了字段，它却永远留着。
  changes:
    - file: apply.ts
      from: const object = type.without(type.merge(live.object, config), abandoned);
      to: const object = type.merge(live.object, config);

no-precondition:
  killed-by: prune.race
  mistake:
    en: The deletion has no precondition, so it hits an object that another app has just taken.
    zh: 删除没有前置条件，会误删别的应用刚接管的对象。
  changes:
    - file: sync.ts
      from: "await api.delete(id, { preconditions: { resourceVersion } }).catch(ignoreNotFound);"
      to: await api.delete(id, {}).catch(ignoreNotFound);

owns-only-changes:
  killed-by: conflicts.own
  mistake:
    en: The applier owns only the fields that it has just changed, and not its whole configuration.
    zh: apply 的一方只拥有刚改动的字段，而不是整份配置。
  changes:
    - file: apply.ts
      from: if (wanted.size > 0) owners.set(manager, wanted);
      to: "if (wanted.size > 0) owners.set(manager, changes.changed.size < wanted.size ? changes.changed : wanted);"

owns-removed-fields:
  killed-by: owners.removed
  mistake:
    en: A removed field keeps its owner.
    zh: 字段已被删除，所有者却还在。
  changes:
    - file: owners.ts
      from: const kept = filtered(fields, (path) => !changed.has(path) && !removed.has(path));
      to: const kept = filtered(fields, (path) => !changed.has(path));

prunes-despite-failure:
  killed-by: prune.rename
  mistake:
    en: Old objects are pruned although their replacements could not be applied.
    zh: 替代者还没 apply 成功，旧对象就被清理了。
  changes:
    - file: sync.ts
      from: |2
          await applyAll(app, api);
          for (const id of known) if (!wanted.has(id)) await prune(id, app, api);
      to: |2
          await applyAll(app, api).finally(async () => {
            for (const id of known) if (!wanted.has(id)) await prune(id, app, api);
          });

records-afterward:
  killed-by: prune.crash
  mistake:
    en: An object enters the inventory only after its apply, so a crash in between leaks it.
    zh: 对象 apply 之后才记入名录，中间一崩溃，它就没人管了。
  changes:
    - file: sync.ts
      from: |2
          await api.writeInventory([...new Set([...known, ...wanted])]);
      to: ""

removes-unowned:
  killed-by: removal.never-owned
  mistake:
    en: Every field without an owner is removed, even if the applier never owned it.
    zh: 所有无主字段都被删除，哪怕 apply 的一方从未拥有过它。
  changes:
    - file: apply.ts
      from: const previous = withParents(live.owners.get(manager) ?? []);
      to: "const previous = withParents(live.owners.has(manager) ? type.fieldsOf(live.object) : []);"

removes-used-parents:
  killed-by: removal.shared
  mistake:
    en: An enclosing field is removed, although another manager owns a field inside it.
    zh: 外层字段里还有别人的字段，却被整个删除了。
  changes:
    - file: apply.ts
      from: const claimed = withParents([...wanted, ...others.flatMap(([, fields]) => [...fields])]);
      to: const claimed = new Set([...withParents(wanted), ...others.flatMap(([, fields]) => [...fields])]);

retries-failed-apply:
  killed-by: sync.failure
  mistake:
    en: A failed apply is retried until it succeeds, so sync may never finish.
    zh: apply 失败后一直重试到成功为止，sync 可能永远不会结束。
  changes:
    - file: sync.ts
      from: "await api.apply(config, { fieldManager, force: true }).catch((error) => errors.push(error));"
      to: |2-
        const send = () => api.apply(config, { fieldManager, force: true });
            const retry = (): Promise<unknown> => send().catch(retry);
            await retry();

same-value-conflicts:
  killed-by: conflicts.shares
  mistake:
    en: Every field that another manager owns is a conflict, even with the same value.
    zh: 只要字段属于别人就算冲突，哪怕取值相同。
  changes:
    - file: apply.ts
      from: const contested = filtered(fields, (path) => changes.changed.has(path));
      to: const contested = filtered(fields, (path) => wanted.has(path));

stops-at-first-failure:
  killed-by: sync.failure
  mistake:
    en: One manifest that fails holds up all later ones.
    zh: 一份清单失败，后面的全被耽误。
  changes:
    - file: sync.ts
      from: "await api.apply(config, { fieldManager, force: true }).catch((error) => errors.push(error));"
      to: "await api.apply(config, { fieldManager, force: true });"

stores-parents:
  killed-by: conflicts.creates
  mistake:
    en: The result of withParents is stored as the manager's fields.
    zh: 把 withParents 的结果存成了管理者拥有的字段。
  changes:
    - file: apply.ts
      from: owners.set(manager, wanted)
      to: owners.set(manager, withParents(wanted))

swallows-failed-delete:
  killed-by: prune.busy
  mistake:
    en: A failed deletion counts as done, so the object leaks.
    zh: 删除失败也当作完成，对象就此遗留。
  changes:
    - file: sync.ts
      from: "await api.delete(id, { preconditions: { resourceVersion } }).catch(ignoreNotFound);"
      to: "await api.delete(id, { preconditions: { resourceVersion } }).catch(() => {});"

trusts-the-inventory:
  killed-by: prune.foreign
  mistake:
    en: Every stale object in the inventory is deleted, even if it has moved to another app.
    zh: 名录里的过期对象一律删除，哪怕它已转给别的应用。
  changes:
    - file: sync.ts
      from: if (labels?.[appLabel] !== app.name || annotations?.[pruneAnnotation] === "disabled") return;
      to: if (!labels || annotations?.[pruneAnnotation] === "disabled") return;

update-replaces:
  killed-by: owners.accumulates
  mistake:
    en: An update replaces the earlier fields of its manager, as only an apply should.
    zh: 更新覆盖了该管理者之前的字段，而只有 apply 才应该这样。
  changes:
    - file: owners.ts
      from: if (changed.size > 0) result.set(manager, new Set([...(result.get(manager) ?? []), ...changed]));
      to: if (changed.size > 0) result.set(manager, changed);

update-shares:
  killed-by: owners.takes
  mistake:
    en: The old owner keeps a field that somebody else has changed.
    zh: 字段被别人改了，原来的所有者却还保留着它。
  changes:
    - file: owners.ts
      from: const kept = filtered(fields, (path) => !changed.has(path) && !removed.has(path));
      to: const kept = filtered(fields, (path) => !removed.has(path));

updates-in-place:
  killed-by: owners.shared
  mistake:
    en: recordUpdate also deletes the changed fields from the sets that it was given.
    zh: recordUpdate 把变化的字段也从传入的集合里删掉了。
  changes:
    - file: owners.ts
      from: if (changed.size > 0) result.set(manager, new Set([...(result.get(manager) ?? []), ...changed]));
      to: |2-
        for (const fields of owners.values())
            for (const path of [...changed, ...removed]) (fields as Set<string>).delete(path);
          if (changed.size > 0) result.set(manager, new Set([...(result.get(manager) ?? []), ...changed]));
