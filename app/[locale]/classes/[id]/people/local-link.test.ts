import { expect, it } from "vitest";
import { isLocalLink } from "./local-link";

it("tells the hosts that work only on one's own computer from the others", () => {
  const local = ["LOCALHOST:3000", "course.localhost", "127.0.1.1", "0.0.0.0:3000", "[::1]:3000"];
  const shared = ["192.168.1.5:3000", "localhost.example.org", "127.example.org", "[fd00::1]"];
  expect([...local, ...shared].filter((host) => isLocalLink(`http://${host}/join`))).toEqual(local);
});
