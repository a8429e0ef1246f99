/**
 * Adds step counting and a larger stack to the package's WebAssembly module, and optimizes it.
 * engine-code.ts runs this script in its own process, from standard input to standard output.
 * Nothing in this folder may depend on a function index, an address or a struct offset.
 */
import { buffer } from "node:stream/consumers";
import binaryen from "binaryen";
import { countSteps } from "./count-steps";
import { inline, markInlined } from "./inline";
import { moveStack } from "./move-stack";
import { checkStateIsInMemory, dispatchLoops } from "./structure";
import { parse, print, unexpected } from "./tree";

const original = binaryen.readBinary(await buffer(process.stdin));
const tree = parse(original.emitText());

checkStateIsInMemory(tree);
const stackCheck = moveStack(tree);
markInlined(tree, [stackCheck, ...countSteps(tree, dispatchLoops(tree))]);

const module = binaryen.parseText(print(tree));
module.setFeatures(original.getFeatures());
inline(module);
if (!module.validate()) unexpected("it is not valid after step counting was added");
process.stdout.write(module.emitBinary());
