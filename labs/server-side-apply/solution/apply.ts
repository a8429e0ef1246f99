import { filtered, withParents, type FieldSet } from "./field_set";
import { ConflictError, type ApplyRequest, type FieldType, type Managed } from "./managed";
import { recordUpdate } from "./owners";

/**
 * Returns the object and its owners after an apply, or throws a `ConflictError` (`Updater.Apply` in
 * structured-merge-diff's merge/update.go). Upstream also converts the object to each manager's API
 * version.
 */
export function apply(type: FieldType, live: Managed, request: ApplyRequest): Managed {
  const { manager, config, force } = request;
  const wanted = type.fieldsOf(config);
  const others = [...live.owners].filter(([name]) => name !== manager);

  // A field is removed only if this manager was its last owner.
  const previous = withParents(live.owners.get(manager) ?? []);
  const claimed = withParents([...wanted, ...others.flatMap(([, fields]) => [...fields])]);
  const abandoned = filtered(previous, (path) => !claimed.has(path));
  const object = type.without(type.merge(live.object, config), abandoned);

  // A field conflicts only if the apply changes its value. Applying the same value shares its
  // ownership.
  const changes = type.compare(live.object, object);
  const conflicts = new Map<string, FieldSet>();
  for (const [name, fields] of others) {
    const contested = filtered(fields, (path) => changes.changed.has(path));
    if (contested.size > 0) conflicts.set(name, contested);
  }
  if (conflicts.size > 0 && !force) throw new ConflictError(conflicts);

  // Other managers lose the changed fields, as in an update. The applying manager then owns exactly
  // the fields in its configuration.
  const owners = new Map(recordUpdate(live.owners, manager, changes));
  if (wanted.size > 0) owners.set(manager, wanted);
  else owners.delete(manager);
  return { object, owners };
}
