import { expect, it } from "vitest";
import { examples, renderInputs } from "./figure";

it("shows what each example's note describes", () => {
  expect(renderInputs(examples.override).output).toBe(
    "replicas: 1\nimage: nginx:1.29\nargs:\n  - --debug",
  );
  expect(renderInputs(examples.remove).output).toMatch(/httpGet[^]*tcpSocket/);
  expect(
    renderInputs({ ...examples.remove, set: `${examples.remove.set},probe.httpGet=null` }).output,
  ).toBe("livenessProbe:\n  tcpSocket:\n    port: 80");
  expect(renderInputs(examples.indent).output).toBe("labels:\n  app: shop\ntier: front");
  expect(renderInputs(examples.numbers).output).toBe('image: shop:1.1\nlimit: "1e+07"');
  expect(renderInputs(examples.dot).problem?.message).toContain("app.yaml:2: nil pointer");
});

it.each([
  ["defaults", { defaults: "a: [" }],
  ["set", { set: "a" }],
  ["template", { template: "{{ until 999999999 }}" }],
  ["output", { template: "a: b: c" }],
])("blames the %s for %j", (step, change) => {
  expect(renderInputs({ ...examples.override, ...change }).problem?.step).toBe(step);
});

it("survives every half-typed input", () => {
  for (const field of ["defaults", "set", "template"] as const) {
    for (let length = 0; length < examples.override[field].length; length++) {
      const { problem } = renderInputs({
        ...examples.override,
        [field]: examples.override[field].slice(0, length),
      });
      expect(problem?.message ?? "").not.toMatch(/undefined|call stack/);
    }
  }
});
