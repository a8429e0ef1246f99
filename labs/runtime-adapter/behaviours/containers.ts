import type { ContainerFilter, CRIContainer, DockerContainerState } from "@reconcile/api";
import { DirectNode } from "./direct";
import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

const images = ["web:1", "job:1", "stubborn:1"];
const names = (containers: readonly CRIContainer[]) =>
  containers.map(({ metadata }) => metadata.name);

export function containerTests(lab: Builder): void {
  lab.test(
    "container.created",
    {
      en: "createContainer creates a container without starting it",
      zh: "createContainer 只创建容器，不启动",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const sandbox = await scene.sandbox("web");
      const id = await scene.container(sandbox, "app");
      const made = (await scene.ps()).filter((container) => container.id === id);
      t.expect(
        made.map(({ image, state }) => `${image} ${state}`),
        {
          en: "createContainer should return the id of a container that is created but not started. The container's image and state",
          zh: "createContainer 应返回一个已创建、未启动的容器的 id。该容器的镜像和状态",
        },
      ).toEqual(["web:1 created"]);
    },
  );

  lab.test(
    "container.network",
    { en: "A container shares its sandbox's network", zh: "容器共享所在沙箱的网络" },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const sandbox = await scene.sandbox("web");
      for (const name of ["app", "sidecar"]) {
        const id = await scene.container(sandbox, name);
        await scene.call(`startContainer(${name})`, (cri) => cri.startContainer(id));
      }
      const running = await scene.engine.listContainers();
      const ip = running[0]?.ipAddress;
      t.expect(
        running.map(({ ipAddress }) => (ipAddress === ip ? "the pod's" : `its own (${ipAddress})`)),
        {
          en: 'All containers in a pod should share its IP address. Addresses of the containers "pause", "app" and "sidecar"',
          zh: "同一个 Pod 里的容器应共用它的 IP 地址。pause、app、sidecar 的地址",
        },
      ).toEqual(["the pod's", "the pod's", "the pod's"]);
    },
  );

  lab.test(
    "container.states",
    { en: "Docker's container states map to CRI states", zh: "Docker 的状态转成 CRI 的状态" },
    async (t) => {
      const states: readonly DockerContainerState[] = [
        "created",
        "running",
        "exited",
        "paused",
        "dead",
      ];
      const seen: string[] = [];
      for (const state of states) {
        // Both ways to look at a container tell of that state.
        const scene: NodeScene = new NodeScene(t, "shim", {
          images,
          instead: {
            inspectContainer: async (id) => ({
              ...(await scene.engine.inspectContainer(id)),
              state,
            }),
            listContainers: async (options) =>
              (await scene.engine.listContainers(options)).map((each) => ({ ...each, state })),
          },
        });
        const id = await scene.container(await scene.sandbox("web"), "app");
        const status = await scene.call("containerStatus(app)", (cri) => cri.containerStatus(id));
        seen.push(`${state}: ${status.state}`);
      }
      t.expect(seen, {
        en: "containerStatus should map each Docker state to a CRI state, or to CONTAINER_UNKNOWN if there is none. Result for each Docker state",
        zh: "containerStatus 应把 Docker 的状态映射为 CRI 的状态，没有对应的就是 CONTAINER_UNKNOWN。各状态的结果",
      }).toEqual([
        "created: CONTAINER_CREATED",
        "running: CONTAINER_RUNNING",
        "exited: CONTAINER_EXITED",
        "paused: CONTAINER_UNKNOWN",
        "dead: CONTAINER_UNKNOWN",
      ]);
    },
  );

  lab.test(
    "container.list",
    {
      en: "listContainers returns only the pods' containers, including exited ones",
      zh: "listContainers 只列出 Pod 的容器，包括已经退出的",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const sandbox = await scene.sandbox("web");
      await scene.container(sandbox, "app");
      const job = await scene.container(sandbox, "job", "job:1");
      await scene.call("startContainer(job)", (cri) => cri.startContainer(job));
      scene.sim.note("docker run: a container is started by hand");
      const mine = await scene.engine.createContainer("mine", { image: "web:1" });
      await scene.engine.startContainer(mine);
      await scene.sim.advance(200);
      const listed = await scene.call("listContainers()", (cri) => cri.listContainers());
      t.expect(
        listed.map(({ metadata, state }) => `${metadata.name} ${state}`),
        {
          en: 'The node has a pause container, the containers "app" (created) and "job" (exited), and a manually started container. listContainers() should return only "app" and "job"',
          zh: "节点上有 pause 容器、app（已创建）、job（已退出），还有一个手动启动的容器。listContainers() 只应返回 app 和 job",
        },
      ).toEqual(["app CONTAINER_CREATED", "job CONTAINER_EXITED"]);
    },
  );

  lab.test(
    "container.filter",
    {
      en: "listContainers supports each field of the filter",
      zh: "listContainers 支持过滤条件的每个字段",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const web = await scene.sandbox("web");
      const db = await scene.sandbox("db");
      const app = await scene.container(web, "app", "web:1", { labels: { tier: "front" } });
      await scene.container(web, "proxy", "web:1", { labels: { tier: "edge" } });
      await scene.container(db, "store", "web:1", { labels: { tier: "front" } });
      await scene.call("startContainer(app)", (cri) => cri.startContainer(app));
      const list = (what: string, filter: Parameters<typeof scene.runtime.listContainers>[0]) =>
        scene.call(`listContainers(${what})`, async (cri) =>
          names(await cri.listContainers(filter)),
        );
      t.expect(
        {
          podSandboxId: await list("podSandboxId: web", { podSandboxId: web }),
          state: await list("state: created", { state: "CONTAINER_CREATED" }),
          id: await list("id: app", { id: app }),
          labelSelector: await list("tier: front", { labelSelector: { tier: "front" } }),
          both: await list("podSandboxId: web, tier: front", {
            podSandboxId: web,
            labelSelector: { tier: "front" },
          }),
        },
        {
          en: 'Pod "web" has the containers "app" (tier=front, running) and "proxy" (tier=edge). Pod "db" has "store" (tier=front). listContainers should return only the containers that match. Result for each filter',
          zh: "Pod web 有容器 app（tier=front，运行中）和 proxy（tier=edge），Pod db 有 store（tier=front）。listContainers 只应返回匹配的容器。各过滤条件的结果",
        },
      ).toEqual({
        podSandboxId: ["app", "proxy"],
        state: ["proxy", "store"],
        id: ["app"],
        labelSelector: ["app", "store"],
        both: ["app"],
      });
    },
  );

  lab.test(
    "container.other-states",
    {
      en: "A container that is restarting or being removed is in an unknown state",
      zh: "正在重启或正在删除的容器，状态为未知",
    },
    async (t) => {
      const node = new DirectNode(t);
      const [, id = ""] = await node.pod("web", "app");
      const app = await node.engine.inspectContainer(id);
      for (const state of ["restarting", "removing"] as const) {
        t.expect(t.student.containers.containerState({ ...app, state }), {
          en: `containerState should map Docker's ${state} state to CONTAINER_UNKNOWN`,
          zh: `containerState 应把 Docker 的 ${state} 状态映射为 CONTAINER_UNKNOWN`,
        }).toBe("CONTAINER_UNKNOWN");
      }
    },
  );

  lab.test(
    "container.status",
    {
      en: "containerStatus returns the container's own metadata, labels and exit code",
      zh: "containerStatus 返回容器自己的元数据、标签和退出码",
    },
    async (t) => {
      const node = new DirectNode(t);
      const [sandbox] = await node.pod("web", "app");
      const own = {
        metadata: { name: "app", attempt: 1 },
        labels: { tier: "front" },
        annotations: { note: "hello" },
      };
      const { metadata, labels, annotations, exitCode } = await node.sim.drive(async () => {
        const config = containerOf("app", "stubborn:1", { ...own, labels: { ...own.labels } });
        const id = await node.shim.createContainer(
          sandbox,
          config,
          sandboxOf("web", { labels: { of: "pod" } }),
        );
        await node.engine.startContainer(id);
        await node.engine.stopContainer(id, 0);
        return node.shim.containerStatus(id);
      });
      t.expect(
        { metadata, labels, annotations, exitCode },
        {
          en: 'The second instance of the container "app" was killed. containerStatus should report that instance\'s metadata, labels, annotations and exit code',
          zh: "app 的第二个实例被强制结束。containerStatus 应返回这个实例的元数据、标签、注解和退出码",
        },
      ).toEqual({ ...own, exitCode: 137 });
    },
  );

  lab.test(
    "container.filter-together",
    { en: "A container must match every field of a filter", zh: "过滤条件的各个字段要同时满足" },
    async (t) => {
      const node = new DirectNode(t);
      const [web, app = "", proxy = ""] = await node.pod("web", "app", "proxy");
      const [db] = await node.pod("db", "app");
      await node.sim.drive(() => node.engine.stopContainer(proxy, 0));
      const cases: [string, ContainerFilter, string[]][] = [
        ["id: web/app, state: exited", { id: app, state: "CONTAINER_EXITED" }, []],
        ["id: web/app, podSandboxId: db", { id: app, podSandboxId: db }, []],
        ["id: web/app, labelSelector: a=b", { id: app, labelSelector: { a: "b" } }, []],
        ["id: web/POD", { id: web }, []],
        ["id: gone", { id: "gone" }, []],
        [
          "podSandboxId: web, state: running",
          { podSandboxId: web, state: "CONTAINER_RUNNING", labelSelector: {} },
          ["app"],
        ],
        ["state: exited", { state: "CONTAINER_EXITED" }, ["proxy"]],
      ];
      for (const [what, filter, expected] of cases) {
        const original = JSON.stringify(filter);
        t.expect(names(await node.sim.drive(() => node.shim.listContainers(filter))), {
          en: `Pod "web" has the containers "app" (running) and "proxy" (exited). Pod "db" has "app" (running). listContainers({ ${what} }) should apply every field of the filter`,
          zh: `Pod web 有容器 app（运行中）和 proxy（已退出），Pod db 有 app（运行中）。listContainers({ ${what} }) 应同时满足过滤条件的每个字段`,
        }).toEqual(expected);
        t.expect(JSON.stringify(filter), {
          en: "listContainers must not change the filter that it was given",
          zh: "listContainers 不能改动传入的过滤条件",
        }).toBe(original);
      }
    },
  );
}
