import { CNIError, type CNIArgs } from "@reconcile/api";

const valid = /^[a-zA-Z0-9][a-zA-Z0-9_.-]*$/;

/** Throws if the network name, container id or interface name is invalid. */
export function checkAttachment(network: string, { containerID, ifName }: CNIArgs): void {
  const error =
    checkContainerID(containerID) ?? checkNetworkName(network) ?? checkInterfaceName(ifName);
  if (error !== undefined) throw error;
}

/** Returns an error if the id is invalid, and undefined otherwise. */
export function checkContainerID(id: string): CNIError | undefined {
  if (id === "") return new CNIError(3, "missing containerID");
  return valid.test(id) ? undefined : new CNIError(4, `invalid characters in containerID: ${id}`);
}

export function checkNetworkName(name: string): CNIError | undefined {
  if (name === "") return new CNIError(7, "missing network name");
  return valid.test(name)
    ? undefined
    : new CNIError(7, `invalid characters found in network name: ${name}`);
}

/** Linux limits interface names to 15 bytes. */
export function checkInterfaceName(name: string): CNIError | undefined {
  const bytes = encodeURIComponent(name).replace(/%../g, "x").length;
  if (name === "") return new CNIError(4, "interface name is empty");
  if (bytes > 15) return new CNIError(4, `interface name is too long: ${name}`);
  return name === "." || name === ".." || /[/:\s\u0085]/.test(name)
    ? new CNIError(4, `invalid interface name: ${name}`)
    : undefined;
}
