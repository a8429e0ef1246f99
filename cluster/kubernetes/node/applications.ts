import { repositoryOf } from "@/labs/world/runtime/images";

/** What the program in an image does, as far as the rest of the cluster can tell. */
export interface Application {
  /** For the low-level runtime, such as `exitsAfter=100 exitCode=1`. */
  readonly program?: string;
  /** When it starts to answer requests and probes, in ms after its start. */
  readonly listensAfter: number;
  /** The only port it answers on. Any port, if absent. */
  readonly port?: number;
  /** What it logs when it exits by itself. */
  readonly lastWords?: string;
}

const server: Application = { listensAfter: 0 };
const guestbook: Application = { program: "stopsAfter=2000", listensAfter: 3_000, port: 8080 };

/** The images that the missions use, by repository and tag. */
const catalog = new Map<string, ReadonlyMap<string, Application>>([
  [
    "guestbook",
    new Map([
      ["1.0", guestbook],
      ["1.1", guestbook],
      [
        "2.0",
        {
          program: "exitsAfter=1000 exitCode=1",
          listensAfter: Infinity,
          lastWords: 'fatal: column "author_id" does not exist',
        },
      ],
      ["slow", { ...guestbook, listensAfter: 60_000 }],
      // image-usage.ts has their memory.
      ["heavy", guestbook],
      ["leaky", guestbook],
    ]),
  ],
  // report-server.ts has its program.
  ["report-server", new Map([["1.0", { listensAfter: 0, port: 8080 }]])],
  ["logship-sidecar", new Map([["2.1", { listensAfter: 0, port: 2020 }]])],
  [
    "hello-world",
    new Map([
      [
        "latest",
        {
          program: "exitsAfter=100",
          listensAfter: Infinity,
          lastWords: "Hello from your own cluster!",
        },
      ],
    ]),
  ],
]);

/** Undefined unless the image is CoreDNS, or `live-dns`, a variant that answers only while it can reach the API server. */
export function dnsServerOf(image: string): { readonly needsApiServer: boolean } | undefined {
  const name = /(?:^|\/)(coredns|live-dns)(?:[:@][^/]*)?$/.exec(image)?.[1];
  return name === undefined ? undefined : { needsApiServer: name === "live-dns" };
}

/** It keeps answering after SIGTERM, until kube-proxy has stopped sending queries to it. */
const dnsServer: Application = { program: "stopsAfter=5000", listensAfter: 0 };

/** An image's repository, without the prefixes that Docker Hub's official images may have. */
export const hubNameOf = (image: string): string =>
  repositoryOf(image).replace(/^((index\.)?docker\.io\/)?(library\/)?/, "");

/** The catalog's images are on Docker Hub. An image of the same name elsewhere is another one. */
const tagsOf = (image: string) => catalog.get(hubNameOf(image));

/** Whether the registry invents the image, because it can't know which names and tags really exist. */
export const isMadeUp = (image: string): boolean => tagsOf(image) === undefined;

/** Undefined for a tag that the catalog's repository doesn't have. Every image outside the catalog is a plain server. */
export function applicationOf(image: string): Application | undefined {
  const tags = tagsOf(image);
  if (!tags) return dnsServerOf(image) ? dnsServer : server;
  const tag = image.split("@")[0]!.slice(repositoryOf(image).length + 1) || "latest";
  return tags.get(tag) ?? (image.includes("@") ? server : undefined);
}

const shellImages =
  /^(busybox|alpine|ubuntu|debian|centos|fedora|bash|netshoot|(jessie-)?dnsutils)([:@]|$)/;

/** Whether an image's default command is a shell. */
export const startsShell = (image: string): boolean => shellImages.test(image.split("/").at(-1)!);

/** The command that a container's `args` go to, if the simulated shell has it. */
export const entrypointOf = (image: string): string[] =>
  /(^|\/)vish\/stress([:@]|$)/.test(image) ? ["stress"] : [];

/** Where the web servers that tutorials use look for their pages. */
const documentRoots = new Map([
  ["nginx", "/usr/share/nginx/html"],
  ["httpd", "/usr/local/apache2/htdocs"],
]);

export const documentRootOf = (image: string): string | undefined =>
  documentRoots.get(/^[a-z]*/.exec(image.split("/").at(-1)!)![0]);

/** Commands that every image has in /bin. They ignore their arguments. */
export const tools: Readonly<Record<string, string>> = {
  sh: "",
  bash: "",
  sleep: "",
  true: "exitsAfter=10",
  false: "exitsAfter=10 exitCode=1",
};
