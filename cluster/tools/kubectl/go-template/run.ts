/**
 * Runs a template with the Helm lab's engine. That engine counts no steps, and fails on a field of a
 * missing value as Helm does. So this file adds calls to the parsed template that count its work
 * and look up its fields.
 */
import { execute } from "@/labs/helm/solution/execute";
import { show, typeOf } from "@/labs/helm/solution/go";
import type { TemplateFunction } from "@/labs/helm/solution/signature";
import {
  TemplateError,
  type Node,
  type Operand,
  type Pipeline,
  type Templates,
} from "@/labs/helm/solution/syntax";
import { isMap } from "@/labs/world/patch/strategic";
import { functions } from "./functions";

/** This limit keeps recursion far from the end of the stack, whose size depends on the JavaScript engine. */
const maxDepth = 100;

type Command = Pipeline["commands"][number];

/** Returns a command that calls one of the functions that `run` adds. */
const callCommand = (name: string, ...values: unknown[]): Command => [
  { kind: "function", name, fields: [] },
  ...values.map((value): Operand => ({ kind: "literal", value, fields: [] })),
];

const pipelineOf = (where: string, command: Command): Pipeline => ({
  variables: [],
  assigns: false,
  commands: [command],
  where,
});

function instrumentOperand(operand: Operand, where: string): Operand {
  const receiver: Operand = {
    ...operand,
    ...(operand.kind === "group" && { pipeline: instrumentPipeline(operand.pipeline) }),
    fields: [],
  };
  if (operand.fields.length === 0) return receiver;
  const pipeline = pipelineOf(where, [...callCommand("$field", where, operand.fields), receiver]);
  return { kind: "group", pipeline, fields: [] };
}

/** @param counter the function that counts the work which the pipeline's value will cause */
function instrumentPipeline(pipeline: Pipeline, counter = "$value"): Pipeline {
  const instrument = (operand: Operand) => instrumentOperand(operand, pipeline.where);
  const commands = pipeline.commands.map(([first, ...rest]): Command => [
    instrument(first),
    ...rest.map(instrument),
  ]);
  return { ...pipeline, commands: [...commands, callCommand(counter, commands.flat().length)] };
}

/** @param depth the number of blocks around the nodes, plus one for their template */
function instrumentNodes(nodes: readonly Node[], depth: number): Node[] {
  const action = (command: Command): Node => ({
    kind: "action",
    pipeline: pipelineOf("output", command),
  });
  const textLength = nodes.reduce(
    (sum, one) => sum + (one.kind === "text" ? one.text.length : 0),
    0,
  );
  const instrumented = nodes.flatMap((node): Node | Node[] => {
    switch (node.kind) {
      case "action":
        return { ...node, pipeline: instrumentPipeline(node.pipeline, "$printed") };
      case "template":
        return [
          action(callCommand("$nest", depth)),
          { ...node, ...(node.pipeline && { pipeline: instrumentPipeline(node.pipeline) }) },
          action(callCommand("$nest", -depth)),
        ];
      case "if":
      case "with":
      case "range":
        return {
          kind: node.kind,
          pipeline: instrumentPipeline(node.pipeline, node.kind === "range" ? "$items" : "$value"),
          body: instrumentNodes(node.body, depth + 1),
          otherwise: instrumentNodes(node.otherwise, depth + 1),
        };
      default:
        return node;
    }
  });
  return [action(callCommand("$value", nodes.length + textLength / 5, "")), ...instrumented];
}

function lookUpField(where: unknown, names: unknown, receiver: unknown): unknown {
  return (names as string[]).reduce((value: unknown, name) => {
    if (value === undefined) return undefined;
    if (isMap(value)) return Object.hasOwn(value, name) ? value[name] : undefined;
    const problem =
      value === null
        ? `nil pointer evaluating interface {}.${name}`
        : `can't evaluate field ${name} in type ${typeOf(value)}`;
    throw new TemplateError("exec", `${where}: ${problem}`);
  }, receiver);
}

/**
 * The work that a format of `printf` causes beyond its length. A width adds characters, and the
 * engine may read a verb again for each of its flags, because a 0 can also begin the width.
 */
const extraWorkOf = (format: unknown): number =>
  [...String(format).matchAll(/%([-+0 #]*)(\d*)(?:\.\d*)?/g)].reduce(
    (sum, [verb, flags = "", width]) => sum + Number(width) + flags.length * verb.length,
    0,
  );

/** Returns the output of the template "output". `spend` throws when it has done too much work. */
export function run(templates: Templates, dot: unknown, spend: (units: number) => void): string {
  let depth = 0;
  const counter =
    (costOf: (value: unknown) => number): TemplateFunction =>
    (steps, value) => (spend(5 + 2 * Number(steps) + costOf(value)), value);
  const countingFunctions = Object.entries(functions).map(
    ([name, original]): [string, TemplateFunction] => [
      name,
      (...args) => {
        if (name === "printf") {
          // The shell forgives one overrun of any size after a request, so this takes two charges.
          const half = extraWorkOf(args[0]) / 10;
          spend(half);
          spend(half);
        }
        // These two don't read the members of a collection.
        const readsAll = name !== "index" && name !== "exists";
        for (const arg of args)
          if (readsAll || typeof arg === "string") spend(show(arg).length / 5);
        return original(...args);
      },
    ],
  );
  return execute("output", dot, {
    templates: new Map([...templates].map(([name, nodes]) => [name, instrumentNodes(nodes, 1)])),
    functions: {
      ...Object.fromEntries(countingFunctions),
      $field: lookUpField,
      $value: counter(() => 0),
      $printed: counter((value) => show(value).length / 5),
      $items: counter((value) =>
        typeof value === "bigint" ? Math.max(0, Number(value)) : Object.keys(value ?? {}).length,
      ),
      $nest(levels) {
        if ((depth += Number(levels)) <= maxDepth) return "";
        throw new TemplateError("exec", `output: exceeded maximum template depth (${maxDepth})`);
      },
    },
  });
}
