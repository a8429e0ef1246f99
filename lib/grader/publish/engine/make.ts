/**
 * Makes the engine's code from the package's: faster, and with its own loops counted. engine-code.ts runs this in a process of its own,
 * from standard input to standard output. After a change in this folder, change engine/name.ts.
 */
import { buffer } from "node:stream/consumers";
import binaryen from "binaryen";
import { countSteps } from "./count-steps";
import { inline, markInlined } from "./inline";
import { speedUp } from "./speed-up";
import { parse, print, unexpected } from "./tree";

const code = await buffer(process.stdin);
const original = binaryen.readBinary(code);
const tree = parse(original.emitText());

const { dispatchLoops, hot } = speedUp(tree, code);
markInlined(tree, [...hot, ...countSteps(tree, dispatchLoops)]);

const module = binaryen.parseText(print(tree));
module.setFeatures(original.getFeatures());
inline(module);
if (!module.validate()) unexpected("our changes make it invalid");
process.stdout.write(module.emitBinary());
