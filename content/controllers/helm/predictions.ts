import { examples, renderInputs } from "@/labs/helm/public/predictions";

/** Renders the lesson's chart with a `--set` flag for one key of the map `image`. */
export function overrideTag(): string {
  return renderInputs({
    defaults: 'image:\n  name: shop\n  tag: "1"',
    set: "image.tag=2",
    template: "image: {{ .Values.image.name }}:{{ .Values.image.tag }}",
  }).output;
}

/** Renders a chart whose default probe is `httpGet`, with a `--set` flag for `tcpSocket`. */
export function overrideProbe(): string[] {
  const lines = renderInputs(examples.remove).output.trimEnd().split("\n");
  const checks = lines.filter((line) => /^ {2}\w+:/.test(line));
  return [...lines, `# checks: ${checks.length}`];
}
