import { expect, it } from "vitest";
import { proposeMatches, type RosterEntry } from "./proposals";

/** Reads "id,name,student ID,e-mail address,section". */
function entry(line: string, others: Partial<RosterEntry> = {}): RosterEntry {
  const [id = "", name = "", studentNumber = "", email = "", section = ""] = line.split(",");
  const standing = { userId: null, isUnconfirmed: false, isWaiting: false };
  return { id, name, studentNumber, email, section, ...standing, ...others };
}
const joiner = (line: string): RosterEntry =>
  entry(line, { userId: "account", isUnconfirmed: true });

const roster = [
  entry("ada,Ada Lin,007,ada@edu,A"),
  entry("bo,Bo Chen,2,bo@edu,B"),
  entry("emil,Emil"),
  entry("na1,李娜"),
  entry("na2,李娜"),
  entry("cy,Cy Young,3,cy@edu,A", { userId: "cy" }),
];

it.each([
  ["Lin Ada,7,ada@edu,a", { suggested: "ada", doubts: [] }],
  ["Ada Lin,7,ada@home,A", { suggested: "ada", doubts: ["email"] }],
  ["Somebody,,ada@edu,A", { candidates: ["ada"], doubts: ["name"] }],
  ["Ada Lin,7,ada@edu,B", { candidates: ["ada"], doubts: ["section"] }],
  ["Ada Lin,2,ada@edu,A", { candidates: ["ada", "bo"] }],
  ["Bo Chen,9,bo@home,B", { candidates: ["bo"], doubts: ["studentNumber", "email"] }],
  ["李 娜,,na@home", { candidates: ["na1", "na2"] }],
  ["Cy Young,3,cy@home,A", { candidates: [], rivals: ["cy"] }],
  ["Bo Chen,,eve@home", { candidates: ["bo"], namesake: "bo" }],
  ["Chen Bo,,eve@home,B", { candidates: ["bo"], namesake: "bo" }],
  ["Emil,5,eve@home", { candidates: ["emil"], namesake: "emil" }],
  ["Bo Chne,,bo@home,B", { candidates: ["bo"], doubts: ["name", "email"] }],
  ["Cy Young,9,cy@home,A", { candidates: [], rivals: ["cy"] }],
  ["Di,4,di@edu,A", { candidates: [] }],
])("judges %s", (typed, expected) => {
  const [{ suggested, namesake, candidates, rivals, doubts } = expect.unreachable()] =
    proposeMatches([...roster, joiner(`new,${typed}`)]);
  expect({
    suggested: suggested?.id,
    namesake: namesake?.id,
    candidates: candidates.map(({ id }) => id),
    rivals: rivals.map(({ id }) => id),
    doubts,
  }).toMatchObject({ suggested: undefined, namesake: undefined, rivals: [], ...expected });
});

it("puts two claims on one entry first, and suggests neither", () => {
  const joiners = ["a,Ada Lin,7,ada@edu,A", "b,Bo Chen,2,bo@edu,B", "c,Bo Chen,2,eve@home,B"];
  expect(proposeMatches([...roster, ...joiners.map(joiner)])).toMatchObject([
    { student: { id: "b" }, rivals: [{ id: "c" }], suggested: undefined },
    { student: { id: "c" }, rivals: [{ id: "b" }], suggested: undefined },
    { student: { id: "a" }, suggested: { id: "ada" } },
  ]);
});

it("suggests students as they are in a class without a roster, unless they share an ID", () => {
  const proposals = proposeMatches(["a,Ada,1,a@edu", "b,Bo,2,b@edu", "c,Cy,2,c@edu"].map(joiner));
  expect(proposals.map(({ suggested }) => suggested?.id)).toEqual([undefined, undefined, "a"]);
});
