/** The driver's identity service, which reports the driver's name and capabilities. Given. */
export class IdentityServer {
  async getPluginInfo() {
    return { name: "disks.csi.reconcile", vendorVersion: "1.0.0" };
  }

  async getPluginCapabilities() {
    return {
      capabilities: [
        { service: { type: "CONTROLLER_SERVICE" } },
        { volumeExpansion: { type: "ONLINE" } },
      ],
    };
  }

  async probe() {
    return { ready: true };
  }
}
