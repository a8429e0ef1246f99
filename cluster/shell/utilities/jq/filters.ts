/** The building blocks of a compiled jq program. */
import { CommandError } from "../../process";
import { recordSpelling, spellingAt, type Spelling } from "./spellings";
import {
  compare,
  describeValue,
  entriesOf,
  index,
  isTruthy,
  JqError,
  operate,
  withPath,
  type Json,
  type Spend,
} from "./values";

/**
 * Where a value is in the input. It is only tracked for the left side of an assignment, `path` and
 * `del`. Everywhere else, it is the value's spelling in yq's input, if that is unusual.
 */
export type Path = readonly Json[] | Spelling;

export const spellingOf = (path: Path): Spelling => (typeof path === "string" ? path : undefined);

/** The path of a member of the collection that is at `path`. */
export const pathInto = (path: Path, collection: Json, key: Json): Path =>
  typeof path === "object" ? [...path, key] : spellingAt(collection, key);

export type Emit = (value: Json, path?: Path) => void;

/** The environment in which a jq program runs. */
export interface Context {
  readonly spend: Spend;
  /** How many filters are running inside one another. */
  depth: number;
  now(): number;
  readonly env: Map<string, Json>;
  /** The next input, for `input` and `inputs`. */
  next(): Json | undefined;
}

/** The variables and functions in scope, the newest first. A function's name ends with its number of parameters: `map/1`. */
export interface Scope {
  readonly context: Context;
  readonly parent?: Scope;
  readonly name?: string;
  readonly value?: Json;
  readonly spelling?: Spelling;
  readonly run?: Callable;
}

/** Passes each of its results to `emit`. */
export type Filter = (input: Json, path: Path, scope: Scope, emit: Emit) => void;
export type Callable = (args: readonly Filter[], ...rest: Parameters<Filter>) => void;

/** Filters call one another for each result, and this many of them fit the stack of every JavaScript engine. */
const maxDepth = 250;

/** Counts a filter's work and depth. */
export const counted =
  (filter: Filter): Filter =>
  (input, path, scope, emit) => {
    const { context } = scope;
    const { depth } = context;
    context.spend(2);
    if (++context.depth > maxDepth)
      throw new CommandError("recursion this deep is not simulated", 2);
    filter(input, path, scope, emit);
    context.depth = depth;
  };

export const bindVariable = (
  parent: Scope,
  binding: Pick<Scope, "name" | "value" | "spelling" | "run">,
): Scope => ({
  ...binding,
  parent,
  context: parent.context,
});

export function lookUp(scope: Scope | undefined, name: string): Scope | undefined {
  let found = scope;
  while (found && found.name !== name) found = found.parent;
  return found;
}

export const identity: Filter = (input, path, _scope, emit) => emit(input, path);
export const constant =
  (value: Json, spelling?: Spelling): Filter =>
  (_input, _path, _scope, emit) =>
    emit(value, spelling);

export function collectResults(filter: Filter, input: Json, scope: Scope, path?: Path): Json[] {
  const values: Json[] = [];
  filter(input, spellingOf(path), scope, (value, at) =>
    recordSpelling(values, values.push(value) - 1, spellingOf(at)),
  );
  return values;
}

/** Stops a filter early, after `emit` has returned false. */
export function until(
  filter: Filter,
  input: Json,
  path: Path,
  scope: Scope,
  emit: (value: Json, path: Path) => boolean,
): void {
  const stop = {};
  const { depth } = scope.context;
  try {
    filter(input, path, scope, (value, at) => {
      if (!emit(value, at)) throw stop;
    });
  } catch (thrown) {
    if (thrown !== stop) throw thrown;
    scope.context.depth = depth;
  }
}

export const pipeFilters = (left: Filter, right: Filter): Filter =>
  counted((input, path, scope, emit) =>
    left(input, path, scope, (value, at) => right(value, at, scope, emit)),
  );

/** Applies a function to each combination of results. The first filter varies fastest, as the left operand of `+` does. */
export function combineResults(
  filters: readonly Filter[],
  apply: (values: Json[], input: Json, context: Context, paths: Path[]) => Json,
): Filter {
  return counted((input, path, scope, emit) => {
    const paths: Path[] = [];
    const step = (at: number, values: Json[]): void =>
      at < 0
        ? emit(apply(values, input, scope.context, paths))
        : filters[at]!(input, spellingOf(path), scope, (value, place) => {
            paths[at] = place;
            step(at - 1, [value, ...values]);
          });
    step(filters.length - 1, []);
  });
}

export const createIndexFilter = (target: Filter, key: Filter): Filter =>
  counted((input, path, scope, emit) =>
    key(input, undefined, scope, (name) =>
      target(input, path, scope, (value, at) =>
        emit(index(value, name), pathInto(at, value, name)),
      ),
    ),
  );

export const iterated: Filter = (input, path, { context }, emit) => {
  for (const [key, value] of entriesOf(input)) {
    context.spend(2);
    emit(value, pathInto(path, input, key));
  }
};

/** The results are collected first, so that an error in a later filter is not caught. */
export const tried =
  (body: Filter, handler?: Filter): Filter =>
  (input, path, scope, emit) => {
    const results: [Json, Path][] = [];
    const { depth } = scope.context;
    let error: JqError | undefined;
    try {
      body(input, path, scope, (value, at) => results.push([value, at]));
    } catch (thrown) {
      if (!(thrown instanceof JqError)) throw thrown;
      [error, scope.context.depth] = [thrown, depth];
    }
    for (const [value, at] of results) emit(value, at);
    if (error) handler?.(error.value, undefined, scope, emit);
  };

export const createAlternativeFilter = (left: Filter, right: Filter): Filter =>
  counted((input, path, scope, emit) => {
    let hasValue = false;
    tried(left)(
      input,
      path,
      scope,
      (value, at) => void (isTruthy(value) && ((hasValue = true), emit(value, at))),
    );
    if (!hasValue) right(input, path, scope, emit);
  });

export const createIfFilter = (test: Filter, whenTrue: Filter, whenFalse: Filter): Filter =>
  counted((input, path, scope, emit) =>
    test(input, undefined, scope, (value) =>
      (isTruthy(value) ? whenTrue : whenFalse)(input, path, scope, emit),
    ),
  );

export function pathsOf(filter: Filter, input: Json, scope: Scope): Json[][] {
  const paths: Json[][] = [];
  filter(input, [], scope, (value, path) => {
    if (typeof path !== "object")
      throw new JqError(`Invalid path expression with result ${describeValue(value)}`);
    paths.push([...path]);
  });
  return paths;
}

export const withoutPaths = (input: Json, paths: readonly Json[][], spend: Spend): Json =>
  [...paths]
    .sort((a, b) => compare(b, a, spend))
    .filter((path, i, sorted) => i === 0 || compare(path, sorted[i - 1]!, spend) !== 0)
    .reduce((value: Json, path) => withPath(value, path, undefined, spend), input);

/** Changes each value that `target` selects. @param change returns undefined to delete the value */
export function createUpdateFilter(
  target: Filter,
  input: Json,
  scope: Scope,
  change: (old: Json, spelling: Spelling) => [Json, Spelling] | undefined,
): Json {
  const { spend } = scope.context;
  const removed: Json[][] = [];
  let result = input;
  for (const path of pathsOf(target, input, scope)) {
    const parent = path.slice(0, -1).reduce(index, result);
    const spelling = path.length > 0 ? spellingAt(parent, path.at(-1)!) : undefined;
    const changed = change(path.slice(-1).reduce(index, parent), spelling);
    if (changed === undefined) removed.push(path);
    else result = withPath(result, path, changed[0], spend, changed[1]);
  }
  return withoutPaths(result, removed, spend);
}

/** Returns a function that adds a jq function to a scope. */
export function defineFunction(signature: string, parameters: readonly string[], body: Filter) {
  return (outer: Scope): Scope => {
    const run: Callable = (args, input, path, caller, emit) => {
      const bind = (at: number, scope: Scope): void => {
        const parameter = parameters[at];
        const arg = args[at]!;
        if (!parameter) return body(input, path, scope, emit);
        const inner = bindVariable(scope, {
          name: `${parameter.replace("$", "")}/0`,
          run: (_none, value, place, _scope, onValue) => arg(value, place, caller, onValue),
        });
        if (parameter[0] === "$") {
          arg(input, undefined, caller, (value) =>
            bind(at + 1, bindVariable(inner, { name: parameter, value })),
          );
        } else {
          bind(at + 1, inner);
        }
      };
      bind(0, { ...definitionScope, context: caller.context });
    };
    const definitionScope = bindVariable(outer, { name: signature, run });
    return definitionScope;
  };
}

/** @param sign the operator without its `=`, such as `|` or `+` */
export function createAssignmentFilter(left: Filter, sign: string, right: Filter): Filter {
  const firstResult = (old: Json, spelling: Spelling, scope: Scope) => {
    let found: [Json, Spelling] | undefined;
    until(right, old, spelling, scope, (value, at) => ((found = [value, spellingOf(at)]), false));
    return found;
  };
  return counted((input, _path, scope, emit) => {
    if (sign === "|") {
      return emit(
        createUpdateFilter(left, input, scope, (old, spelling) =>
          firstResult(old, spelling, scope),
        ),
      );
    }
    right(input, undefined, scope, (value, at) =>
      emit(
        createUpdateFilter(left, input, scope, (old, spelling) => {
          if (!sign) return [value, spellingOf(at)];
          if (sign === "//") return isTruthy(old) ? [old, spelling] : [value, spellingOf(at)];
          return [operate(sign, old, value, scope.context.spend), undefined];
        }),
      ),
    );
  });
}

/** Builds objects from pairs of a key and a value. */
export function objectOf(entries: readonly (readonly Filter[])[]): Filter {
  // The last entry varies fastest.
  return combineResults(entries.flat().reverse(), (values, _input, _context, paths) => {
    const object = new Map<string, Json>();
    for (let i = values.length - 1; i > 0; i -= 2) {
      const key = values[i]!;
      if (typeof key !== "string")
        throw new JqError(`Cannot use ${describeValue(key)} as object key`);
      recordSpelling(object.set(key, values[i - 1]!), key, spellingOf(paths[i - 1]));
    }
    return object;
  });
}

/** `term.name?`: the error of the last step is ignored for each result of the term by itself. */
export const optional = (term: Filter, suffix: (target: Filter) => Filter): Filter =>
  counted((input, path, scope, emit) =>
    term(input, path, scope, (value, at) =>
      tried(suffix((_input, _path, _scope, onValue) => onValue(value, at)))(
        input,
        path,
        scope,
        emit,
      ),
    ),
  );
