agent-asks-docker:
  killed-by: removal.agent
  mistake:
    en: The agent still queries Docker, so on a containerd node it silently reports nothing.
    zh: agent 仍在查询 Docker，在 containerd 节点上上报不了任何容器，也不报错。
  changes:
    - file: node_agent.ts
      from: |
        export async function runningContainers({ runtime }: NodeSockets): Promise<string[]> {
          const containers = await runtime.listContainers({ state: "CONTAINER_RUNNING" });
          return containers.map(({ labels }) =>
      to: |
        export async function runningContainers({ docker }: NodeSockets): Promise<string[]> {
          const containers = await docker.listContainers();
          return containers.filter(({ labels }) => labels[containerNameLabel]).map(({ labels }) =>

agent-reports-ended:
  killed-by: removal.agent
  mistake:
    en: The agent reports exited containers too, because the CRI lists them unless you filter by state.
    zh: 没有按状态过滤，agent 把已退出的容器也上报了。
  changes:
    - file: node_agent.ts
      from: 'const containers = await runtime.listContainers({ state: "CONTAINER_RUNNING" });'
      to: const containers = await runtime.listContainers();

all-not-found:
  killed-by: errors.already-exists
  mistake:
    en: Every Docker error is translated to NOT_FOUND.
    zh: Docker 的所有错误都被转成了 NOT_FOUND。
  changes:
    - file: endings.ts
      from: if (isStatus(error, 409)) throw new RpcError("ALREADY_EXISTS", error.message);
      to: if (isStatus(error, 409)) throw new RpcError("NOT_FOUND", error.message);

always-pulls:
  killed-by: pod.image-present
  mistake:
    en: Images are pulled even when they are on the node, so no pod starts while the registry is down.
    zh: 节点上已有的镜像也要拉取，镜像仓库故障时 Pod 无法启动。
  changes:
    - file: kubelet.ts
      from: |2
            if ((await images.imageStatus(config.image)) === undefined)
              await images.pullImage(config.image);
      to: |2
            await images.pullImage(config.image);

always-ready:
  killed-by: sandbox.status
  mistake:
    en: Every existing sandbox counts as ready, so the kubelet never replaces a dead one.
    zh: 沙箱只要存在就算就绪，kubelet 不会重建已失效的沙箱。
  changes:
    - file: sandbox.ts
      from: 'return state === "running" ? "SANDBOX_READY" : "SANDBOX_NOTREADY";'
      to: 'return state === "dead" ? "SANDBOX_NOTREADY" : "SANDBOX_READY";'

annotations-lost:
  killed-by: sandbox.kept
  mistake:
    en: The sandbox's annotations are not stored.
    zh: 没有保存沙箱的注解。
  changes:
    - file: sandbox.ts
      from: |2
          dockerLabels,
      to: ""
    - file: sandbox.ts
      from: "labels: { ...dockerLabels(config), [typeLabel]: sandboxType },"
      to: "labels: { ...config.labels, [typeLabel]: sandboxType },"

any-beginning:
  killed-by: removal.socket
  mistake:
    en: Paths are compared by plain prefix, so /var/run/dock counts as a parent of the socket.
    zh: 只按字符串前缀比较路径，/var/run/dock 也被当成了套接字的上级目录。
  changes:
    - file: node_agent.ts
      from: return sockets.some((socket) => socket === plain || socket.startsWith(`${plain}/`));
      to: return sockets.some((socket) => socket.startsWith(plain));

changes-the-filter:
  killed-by: container.filter-together
  mistake:
    en: listContainers adds its own labels to the caller's filter.
    zh: listContainers 把自己的标签加进了调用方的过滤条件。
  changes:
    - file: containers.ts
      from: "{ ...filter.labelSelector, [typeLabel]: containerType };"
      to: |2-
        filter.labelSelector ?? {};
          labels[typeLabel] = containerType;

container-annotations-lost:
  killed-by: container.status
  mistake:
    en: A container's annotations are not stored, so its status differs from the one on containerd.
    zh: 没有保存容器的注解，结果与 containerd 不一致。
  changes:
    - file: containers.ts
      from: |2
          dockerLabels,
      to: ""
    - file: containers.ts
      from: ...dockerLabels(config),
      to: ...config.labels,

create-starts:
  killed-by: container.created
  mistake:
    en: createContainer also starts the container, before the kubelet has prepared it.
    zh: createContainer 顺带启动了容器，而 kubelet 还没做好准备。
  changes:
    - file: containers.ts
      from: return docker.createContainer(containerName(sandboxConfig, config), {
      to: const id = await docker.createContainer(containerName(sandboxConfig, config), {
    - file: containers.ts
      from: |2
          });
      to: |2
          });
          await docker.startContainer(id);
          return id;

docker-errors-pass:
  killed-by: errors.not-found
  mistake:
    en: Docker's errors are not translated, so the kubelet cannot tell a missing container from a Docker failure.
    zh: 没有转换 Docker 的错误，kubelet 无法区分容器不存在和 Docker 故障。
  changes:
    - file: endings.ts
      from: |2
            if (isStatus(error, 404)) throw new RpcError("NOT_FOUND", error.message);
      to: ""

exact-path-only:
  killed-by: removal.socket
  mistake:
    en: Only the exact socket path is checked, so pods that mount a parent directory are missed.
    zh: 只检查套接字本身的路径，漏掉了挂载上级目录的 Pod。
  changes:
    - file: node_agent.ts
      from: return sockets.some((socket) => socket === plain || socket.startsWith(`${plain}/`));
      to: return sockets.includes(plain);

grace-in-seconds:
  killed-by: stop.grace
  mistake:
    en: The grace period is passed in seconds instead of milliseconds, so containers are killed almost immediately.
    zh: 宽限期按秒而不是毫秒传递，容器几乎立即被杀掉。
  changes:
    - file: endings.ts
      from: await unlessGone(docker.stopContainer(containerId, timeout));
      to: await unlessGone(docker.stopContainer(containerId, timeout / 1_000));

images-first:
  killed-by: pod.order
  mistake:
    en: Images are pulled before the sandbox is created, so the pod has no IP address in the meantime.
    zh: 先拉取镜像再创建沙箱，等待期间 Pod 没有 IP 地址。
  changes:
    - file: kubelet.ts
      from: |2
          const sandboxConfig = sandboxConfigOf(pod);
      to: |2
          const sandboxConfig = sandboxConfigOf(pod);
          for (const { image = "" } of pod.spec?.containers ?? [])
            if ((await images.imageStatus({ image })) === undefined) await images.pullImage({ image });

images-pulled-up-front:
  killed-by: pod.shared-image
  mistake:
    en: All images are checked before any is pulled, so a shared image is pulled twice.
    zh: 先检查完所有镜像再拉取，共用的镜像会拉取两次。
  changes:
    - file: kubelet.ts
      from: |2
          for (const container of pod.spec?.containers ?? []) {
            const config = containerConfigOf(pod, container);
            if ((await images.imageStatus(config.image)) === undefined)
              await images.pullImage(config.image);
      to: |2
          const configs = (pod.spec?.containers ?? []).map((one) => containerConfigOf(pod, one));
          const present = await Promise.all(configs.map(({ image }) => images.imageStatus(image)));
          for (const [i, config] of configs.entries()) {
            if (present[i] === undefined) await images.pullImage(config.image);

kills-in-turn:
  killed-by: pod.kill
  mistake:
    en: Containers are stopped one at a time, so ten containers take ten grace periods.
    zh: 逐个停止容器，十个容器就要十个宽限期。
  changes:
    - file: kubelet.ts
      from: await Promise.all(containers.map(({ id }) => runtime.stopContainer(id, gracePeriod)));
      to: for (const { id } of containers) await runtime.stopContainer(id, gracePeriod);

labels-the-config:
  killed-by: sandbox.kept
  mistake:
    en: The type label is written into the caller's config.
    zh: 把类型标签直接写进了调用方的配置。
  changes:
    - file: sandbox.ts
      from: "{ ...dockerLabels(config), [typeLabel]: sandboxType }"
      to: |2-
        dockerLabels({
              ...config,
              labels: Object.assign(config.labels ?? {}, { [typeLabel]: sandboxType }),
            })

lists-everything:
  killed-by: container.list
  mistake:
    en: listContainers includes pause containers and manually started ones, which the kubelet would remove.
    zh: listContainers 包含了 pause 容器和手动启动的容器，kubelet 会把它们删掉。
  changes:
    - file: containers.ts
      from: "const labels: Record<string, string> = { ...filter.labelSelector, [typeLabel]: containerType };"
      to: "const labels: Record<string, string> = { ...filter.labelSelector };"

lists-running-only:
  killed-by: container.list
  mistake:
    en: listContainers omits exited containers, so the kubelet never sees their exit codes.
    zh: listContainers 漏掉了已退出的容器，kubelet 看不到它们的退出码。
  changes:
    - file: containers.ts
      from: "const containers = await docker.listContainers({ all: true, labels });"
      to: const containers = await docker.listContainers({ labels });

name-for-id:
  killed-by: sandbox.id
  mistake:
    en: runPodSandbox returns the container's name instead of its id.
    zh: runPodSandbox 返回的是容器的名称，而不是 id。
  changes:
    - file: sandbox.ts
      from: return id;
      to: return sandboxName(config);

not-running-is-exited:
  killed-by: container.states
  mistake:
    en: Every container that is not running counts as exited, so a paused one would be started twice.
    zh: 没在运行的容器都被当作已退出，暂停的容器会被重复启动。
  changes:
    - file: containers.ts
      from: |2
            case "exited":
              return "CONTAINER_EXITED";
      to: ""
    - file: containers.ts
      from: return "CONTAINER_UNKNOWN";
      to: return "CONTAINER_EXITED";

own-network:
  killed-by: container.network
  mistake:
    en: Each container gets its own network, so a sidecar cannot reach the app on localhost.
    zh: 每个容器各用各的网络，sidecar 无法通过 localhost 访问应用。
  changes:
    - file: containers.ts
      from: |2
            networkMode: `container:${podSandboxId}`,
      to: ""

remove-without-force:
  killed-by: remove.running
  mistake:
    en: removeContainer does not use force, so Docker refuses to remove a running container.
    zh: 删除时没有指定 force，Docker 会拒绝删除运行中的容器。
  changes:
    - file: endings.ts
      from: "await unlessGone(docker.removeContainer(containerId, { force: true }));"
      to: await unlessGone(docker.removeContainer(containerId));

removes-pause-only:
  killed-by: remove.sandbox
  mistake:
    en: removePodSandbox removes only the pause container, and leaks the others.
    zh: removePodSandbox 只删除了 pause 容器，其余的一直残留。
  changes:
    - file: endings.ts
      from: |2
          const containers = await listContainers(docker, { podSandboxId });
          await Promise.all(containers.map(({ id }) => removeContainer(docker, id)));
      to: ""

sandbox-not-started:
  killed-by: sandbox.runs
  mistake:
    en: The pause container is created but not started, so the sandbox never becomes ready.
    zh: pause 容器创建后没有启动，沙箱永远不会就绪。
  changes:
    - file: sandbox.ts
      from: |2
          await docker.startContainer(id);
      to: ""

sandbox-stops-first:
  killed-by: pod.kill
  mistake:
    en: killPod stops the sandbox first, which kills the containers without their grace period.
    zh: killPod 先停止沙箱，容器没有得到宽限期就被杀掉。
  changes:
    - file: kubelet.ts
      from: |
        ): Promise<void> {
      to: |
        ): Promise<void> {
          await runtime.stopPodSandbox(podSandboxId);
    - file: kubelet.ts
      from: |2
          await Promise.all(containers.map(({ id }) => runtime.stopContainer(id, gracePeriod)));
          await runtime.stopPodSandbox(podSandboxId);
      to: |2
          await Promise.all(containers.map(({ id }) => runtime.stopContainer(id, gracePeriod)));

sandbox-unlabelled:
  killed-by: sandbox.kept
  mistake:
    en: The pause container has no type label, so the kubelet cannot find its sandbox after a restart.
    zh: pause 容器缺少类型标签，kubelet 重启后找不到沙箱。
  changes:
    - file: sandbox.ts
      from: "labels: { ...dockerLabels(config), [typeLabel]: sandboxType },"
      to: "labels: dockerLabels(config),"

start-not-awaited:
  killed-by: pod.run-failure
  mistake:
    en: runPod does not await startContainer, so it returns early and misses a failed start.
    zh: runPod 没有 await startContainer，会提前返回，也发现不了启动失败。
  changes:
    - file: kubelet.ts
      from: await runtime.startContainer(id);
      to: void runtime.startContainer(id);

state-not-filtered:
  killed-by: container.filter
  mistake:
    en: The filter's state field is ignored.
    zh: 忽略了过滤条件里的 state。
  changes:
    - file: containers.ts
      from: .filter(({ id, state }) => (filter.id ?? id) === id && (filter.state ?? state) === state);
      to: .filter(({ id }) => (filter.id ?? id) === id);

stop-gone-fails:
  killed-by: stop.idempotent
  mistake:
    en: Stopping a missing container fails, so the kubelet retries forever.
    zh: 停止不存在的容器时报错，kubelet 会无限重试。
  changes:
    - file: endings.ts
      from: await unlessGone(docker.stopContainer(containerId, timeout));
      to: await docker.stopContainer(containerId, timeout);

stop-sandbox-ignores-failures:
  killed-by: stop.any-failure
  mistake:
    en: stopPodSandbox uses allSettled, so it succeeds even if a container could not be stopped.
    zh: stopPodSandbox 用了 allSettled，有容器没能停止也返回成功。
  changes:
    - file: endings.ts
      from: await Promise.all(containers.map(({ id }) => stopContainer(docker, id, 0)));
      to: await Promise.allSettled(containers.map(({ id }) => stopContainer(docker, id, 0)));

stops-every-pod:
  killed-by: stop.sandbox
  mistake:
    en: The containers of every pod on the node are stopped.
    zh: 停止了节点上所有 Pod 的容器。
  changes:
    - file: endings.ts
      from: |
        export async function stopPodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
          const containers = await listContainers(docker, { podSandboxId });
      to: |
        export async function stopPodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
          const containers = await listContainers(docker);

stops-pause-only:
  killed-by: stop.sandbox
  mistake:
    en: stopPodSandbox stops only the pause container, so the others keep running without a network.
    zh: stopPodSandbox 只停止了 pause 容器，其余容器失去网络却仍在运行。
  changes:
    - file: endings.ts
      from: |2
          const containers = await listContainers(docker, { podSandboxId });
          await Promise.all(containers.map(({ id }) => stopContainer(docker, id, 0)));
      to: ""

swallows-all:
  killed-by: stop.failure
  mistake:
    en: Every error is treated as a missing container, so a pod can count as stopped while it still runs.
    zh: 所有错误都被当作容器已不存在，仍在运行的 Pod 会被误认为已停止。
  changes:
    - file: endings.ts
      from: |2
          } catch (error) {
            if (!isStatus(error, 404)) throw error;
      to: |2
          } catch {
            // Gone already.

unstarted-sandbox-is-ready:
  killed-by: sandbox.states
  mistake:
    en: A sandbox counts as ready unless it has exited, even if its pause container never started.
    zh: 沙箱只要没退出就算就绪，即使 pause 容器从未启动。
  changes:
    - file: sandbox.ts
      from: 'return state === "running" ? "SANDBOX_READY" : "SANDBOX_NOTREADY";'
      to: 'return state === "exited" ? "SANDBOX_NOTREADY" : "SANDBOX_READY";'
