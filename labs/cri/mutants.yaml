address-kept:
  killed-by: runtime.stop-sandbox
  mistake:
    en: A stopped sandbox does not release its IP address, so the node eventually runs out of addresses.
    zh: 沙箱停止后没有释放 IP 地址，节点的地址最终会耗尽。
  changes:
    - file: runtime.ts
      from: |2
            await this.parts.network.tearDown(id);
      to: ""

address-lost:
  killed-by: runtime.sandbox
  mistake:
    en: The sandbox's IP address is not recorded, so the pod's status has none.
    zh: 没有记录沙箱的 IP 地址，Pod 的状态里因此没有地址。
  changes:
    - file: runtime.ts
      from: "Object.assign(sandbox, own, { ready: true });"
      to: 'Object.assign(sandbox, own, { ip: "", ready: true });'

all-again:
  killed-by: changes.added
  mistake:
    en: Unchanged directories are included in the layer.
    zh: 没有变化的目录也被放进了镜像层。
  changes:
    - file: changes.ts
      from: if (!sameNode(node, lower.get(path)))
      to: if (node.type === "dir" || !sameNode(node, lower.get(path)))

all-official:
  killed-by: reference.hub
  mistake:
    en: Every Docker Hub name gets the library/ prefix, even if it already has a user name.
    zh: 所有 Docker Hub 镜像都被加上了 library/，即使名称里已有用户名。
  changes:
    - file: reference.ts
      from: const isOfficial = domain === hub && !name.includes("/");
      to: const isOfficial = domain === hub;

always-runc:
  killed-by: runtime.unknown-handler
  mistake:
    en: An unknown handler falls back to the default runtime, so the pod gets less isolation than it asked for.
    zh: handler 不存在时改用了默认的运行时，Pod 得不到它要求的隔离。
  changes:
    - file: runtime.ts
      from: const oci = handlers[runtimeHandler];
      to: const oci = handlers[runtimeHandler] ?? handlers[""];

any-host:
  killed-by: reference.not-a-host
  mistake:
    en: The first component is treated as the domain even if it is not a valid host name.
    zh: 第一段即使不是合法的主机名，也被当成了域名。
  changes:
    - file: reference.ts
      from: 'const domain = domainPattern.test(host) ? host : "";'
      to: const domain = host;

appends-to-entrypoint:
  killed-by: bundle.command
  mistake:
    en: Appends the arguments to the image's own Entrypoint, so the next container gets them too.
    zh: 把参数追加到了镜像自己的 Entrypoint 上，下一个容器也会带上它们。
  changes:
    - file: bundle.ts
      from: "return [...Entrypoint, ...(args.length > 0 ? args : Cmd)];"
      to: |-
        (Entrypoint as string[]).push(...(args.length > 0 ? args : Cmd));
        return [...Entrypoint];

archive-order:
  killed-by: layers.own-files
  mistake:
    en: Entries are applied in archive order, so a whiteout can delete a new file in its own layer.
    zh: 按归档顺序处理条目，whiteout 会删掉同一层里的新文件。
  changes:
    - file: layers.ts
      from: |2
          for (const { path } of layer) if (isWhiteout(path)) hide(tree, locate(tree, path));
          for (const entry of layer) if (!isWhiteout(entry.path)) extract(tree, entry);
      to: |2
          for (const entry of layer) {
            if (isWhiteout(entry.path)) hide(tree, locate(tree, entry.path));
            else extract(tree, entry);
          }

changed-link-target-missed:
  killed-by: changes.fields
  mistake:
    en: linkname is not compared, so a symlink whose target changed is missing from the layer.
    zh: 比较时漏掉了 linkname，目标变了的符号链接没有进入镜像层。
  changes:
    - file: changes.ts
      from: |2
            a.linkname === b.linkname &&
      to: ""

changes-lower:
  killed-by: layers.lower-stays
  mistake:
    en: applyLayer modifies the lower file system, which other images share.
    zh: applyLayer 修改了下层的文件系统，而其他镜像也在使用它。
  changes:
    - file: layers.ts
      from: "const tree: FileTree = new Map(lower);"
      to: "const tree: FileTree = lower;"

cmd-stays:
  killed-by: bundle.command
  mistake:
    en: The image's Cmd is still passed as arguments when the pod sets its own command.
    zh: Pod 指定了 command 时，仍把镜像的 Cmd 作为参数传了进去。
  changes:
    - file: bundle.ts
      from: if (command.length > 0) return [...command, ...args];
      to: "if (command.length > 0) return [...command, ...(args.length > 0 ? args : Cmd)];"

containers-stay:
  killed-by: runtime.remove-sandbox
  mistake:
    en: A sandbox is removed without its containers, which are then never cleaned up.
    zh: 删除沙箱时没有删除其中的容器，它们再也不会被清理。
  changes:
    - file: runtime.ts
      from: |2
            await Promise.all(this.#inside(id).map((container) => this.removeContainer(container.id)));
      to: ""

content-only:
  killed-by: changes.mode
  mistake:
    en: Only file contents are compared, so a chmod is missing from the layer.
    zh: 只比较了文件内容，chmod 的改动没有进入镜像层。
  changes:
    - file: changes.ts
      from: |2
            a.linkname === b.linkname &&
            a.mode === b.mode &&
            a.uid === b.uid
      to: |2
            a.linkname === b.linkname

create-starts:
  killed-by: runtime.container
  mistake:
    en: createContainer also starts the container, before the kubelet has asked for that.
    zh: createContainer 顺带启动了容器，而 kubelet 还没有要求启动。
  changes:
    - file: runtime.ts
      from: |2
            this.#containers.set(id, { id, sandbox, config, imageRef: image.id, createdAt });
      to: |2
            this.#containers.set(id, { id, sandbox, config, imageRef: image.id, createdAt });
            await sandbox.oci.start(id);

digest-for-id:
  killed-by: images.pull
  mistake:
    en: pullImage returns the manifest's digest instead of the image's id, so the image cannot be found by the returned value.
    zh: pullImage 返回的是清单的摘要而不是镜像 id，用它找不到镜像。
  changes:
    - file: images.ts
      from: return stored.id;
      to: return manifest.digest;

digest-lost:
  killed-by: reference.parts
  mistake:
    en: The digest is dropped from the reference, so a pinned image is pulled by its tag.
    zh: 引用中的摘要被丢掉了，固定了摘要的镜像仍按标签拉取。
  changes:
    - file: reference.ts
      from: 'return { domain, path, tag: tag ?? "", digest: digest ?? "" };'
      to: 'return { domain, path, tag: tag ?? "", digest: "" };'

digest-pulled-always:
  killed-by: policy.default
  mistake:
    en: An image with a digest defaults to Always, although its content cannot change.
    zh: 带摘要的镜像默认策略成了 Always，而它的内容不可能改变。
  changes:
    - file: pull_policy.ts
      from: 'return tag === "latest" || (tag === "" && digest === "") ? "Always" : "IfNotPresent";'
      to: 'return tag === "latest" || tag === "" ? "Always" : "IfNotPresent";'

directories-replaced:
  killed-by: layers.replaces
  mistake:
    en: A directory is emptied whenever a higher layer contains the same directory.
    zh: 上层出现同名目录时，原目录被清空了。
  changes:
    - file: layers.ts
      from: if (node.type !== "dir" || tree.get(at)?.type !== "dir") remove(tree, at);
      to: remove(tree, at);

failed-sandbox-stays:
  killed-by: runtime.no-network
  mistake:
    en: A sandbox whose network setup failed is kept, so every retry finds its name taken.
    zh: 网络配置失败的沙箱没有删除，之后每次重试都会发现名称已被占用。
  changes:
    - file: runtime.ts
      from: |2
              this.#sandboxes.delete(id);
      to: ""

failed-teardown-never-repeated:
  killed-by: runtime.any-failure
  mistake:
    en: The sandbox is marked as stopped before tearDown succeeds, so a retry skips it and the IP address leaks.
    zh: tearDown 成功之前就把沙箱标记为已停止，重试时会跳过它，导致 IP 地址泄漏。
  changes:
    - file: runtime.ts
      from: |2
            if (sandbox === undefined) return;
      to: |2
            if (sandbox === undefined || !sandbox.ready) return;
            sandbox.ready = false;
    - file: runtime.ts
      from: 'Object.assign(sandbox, { ready: false, ip: "" });'
      to: sandbox.ip = "";

fetches-all:
  killed-by: images.shared-layers
  mistake:
    en: Layers that are already on the node are fetched again, so every update downloads the whole image.
    zh: 节点上已有的层又被下载一遍，每次更新都要下载整个镜像。
  changes:
    - file: images.ts
      from: layers.set(digest, this.#layer(digest) ?? (await this.#registry.layer(repository, digest)));
      to: layers.set(digest, await this.#registry.layer(repository, digest));

gone-is-an-error:
  killed-by: runtime.again
  mistake:
    en: Stopping a container or sandbox that is already gone fails, so the kubelet retries forever.
    zh: 停止已不存在的容器或沙箱时报错，kubelet 会无休止地重试。
  changes:
    - file: runtime.ts
      from: |2
            if (oci === undefined || !this.#runs(id)) return;
      to: |2
            if (oci === undefined) throw new RpcError("NOT_FOUND", `container "${id}": not found`);
            if (!this.#runs(id)) return;

hard-link-is-soft:
  killed-by: layers.hard-links
  mistake:
    en: Hard links are stored as symlinks, which break when the original name is removed.
    zh: 把硬链接存成了符号链接，原来的文件名删除后，链接就失效了。
  changes:
    - file: layers.ts
      from: 'const node = entry.type === "hardlink" ? linked(tree, entry.linkname) : (entry as FileNode);'
      to: 'const node = entry.type === "hardlink" ? { ...entry, type: "symlink" as const } : (entry as FileNode);'

kills-at-once:
  killed-by: runtime.grace
  mistake:
    en: Containers get SIGKILL without SIGTERM first, so they cannot finish requests or save data.
    zh: 没有先发 SIGTERM 就直接 SIGKILL，容器来不及处理完请求或保存数据。
  changes:
    - file: runtime.ts
      from: if (timeout > 0) {
      to: if (timeout < 0) {

last-name-only:
  killed-by: images.names
  mistake:
    en: Only an image's most recently pulled name is kept, so it is pulled again under its other names.
    zh: 只保留了镜像最近的一个名称，使用其他名称时又要重新拉取。
  changes:
    - file: images.ts
      from: |2
              for (const { repoTags } of this.#images.values()) repoTags.delete(tag);
      to: |2
              for (const { repoTags } of this.#images.values()) repoTags.delete(tag);
              stored.repoTags.clear();

latest-despite-digest:
  killed-by: reference.pull
  mistake:
    en: The tag is kept alongside a digest, although the two can refer to different images.
    zh: 有摘要时仍保留了标签，而两者可能指向不同的镜像。
  changes:
    - file: reference.ts
      from: |2
          if (reference.digest !== "") return { ...reference, tag: "" };
      to: ""

left-in-runc:
  killed-by: runtime.remove-running
  mistake:
    en: Removed containers are not deleted from runc, so they fill up the disk.
    zh: 删除容器时没有从 runc 中删除，残留会逐渐占满磁盘。
  changes:
    - file: runtime.ts
      from: |2
            await container?.sandbox.oci.delete(id);
      to: ""

leftovers-below-file:
  killed-by: layers.replaces
  mistake:
    en: When a file replaces a directory, the directory's old contents are left behind.
    zh: 文件替换目录时，没有删除原目录下的内容。
  changes:
    - file: layers.ts
      from: |2
          if (node.type !== "dir" || tree.get(at)?.type !== "dir") remove(tree, at);
      to: ""

localhost-on-hub:
  killed-by: reference.registry
  mistake:
    en: localhost is not recognized as a registry, so its images are looked up on Docker Hub.
    zh: 没有把 localhost 识别为仓库地址，转而去 Docker Hub 查找镜像。
  changes:
    - file: reference.ts
      from: const isHost = rest !== undefined && (/[.:A-Z]/.test(first) || first === "localhost");
      to: const isHost = rest !== undefined && /[.:A-Z]/.test(first);

missing-layer-is-empty:
  killed-by: images.broken-pull
  mistake:
    en: A layer that could not be fetched is treated as empty, so containers start with files missing.
    zh: 下载失败的层被当成空层，容器启动后会缺少文件。
  changes:
    - file: images.ts
      from: |2
              layers.set(digest, this.#layer(digest) ?? (await this.#registry.layer(repository, digest)));
      to: |2
              layers.set(
                digest,
                this.#layer(digest) ?? (await this.#registry.layer(repository, digest).catch(() => [])),
              );

name-for-id:
  killed-by: policy.id
  mistake:
    en: ensureImage returns the name instead of the id, and the name may point to another image later.
    zh: ensureImage 返回的是名称而不是 id，而名称之后可能指向别的镜像。
  changes:
    - file: pull_policy.ts
      from: if (present !== undefined) return present.id;
      to: if (present !== undefined) return image;

nameless-whiteout:
  killed-by: layers.invalid
  mistake:
    en: A whiteout with no name is accepted instead of rejected.
    zh: 没有名称的 whiteout 未被拒绝。
  changes:
    - file: layers.ts
      from: 'if (["", ".", ".."].includes(hidden)) throw new Error(`invalid whiteout: ${path}`);'
      to: if (["", ".", ".."].includes(hidden)) return;

names-as-typed:
  killed-by: images.pull
  mistake:
    en: Names are stored as typed, without their registry, so images from different registries look the same.
    zh: 名称按输入的原样保存，没有补上仓库地址，不同仓库的镜像无法区分。
  changes:
    - file: images.ts
      from: const tag = formatReference(reference);
      to: 'const tag = formatReference({ ...reference, domain: "", path: reference.path });'

never-pulls-if-missing:
  killed-by: policy.ensure
  mistake:
    en: A missing image is pulled even with the policy Never.
    zh: 策略为 Never 时，仍然拉取了缺少的镜像。
  changes:
    - file: pull_policy.ts
      from: |2
          if (policy === "Never")
            throw new Error(
              `ErrImageNeverPull: image "${image}" is not on the node, and must not be pulled`,
            );
      to: ""

no-limit:
  killed-by: reference.refuses
  mistake:
    en: The length of the path is not checked, so names that registries reject are accepted.
    zh: 没有检查路径的长度，接受了仓库会拒绝的名称。
  changes:
    - file: reference.ts
      from: |2
            path.length <= mostPathCharacters &&
      to: ""

no-tag-is-fixed:
  killed-by: policy.default
  mistake:
    en: An image without a tag defaults to IfNotPresent, although a missing tag means latest.
    zh: 没有标签的镜像默认策略成了 IfNotPresent，而它其实等同于 latest。
  changes:
    - file: pull_policy.ts
      from: 'return tag === "latest" || (tag === "" && digest === "") ? "Always" : "IfNotPresent";'
      to: 'return tag === "latest" ? "Always" : "IfNotPresent";'

not-by-id:
  killed-by: images.digest
  mistake:
    en: Images cannot be found by id, although containers are created from ids.
    zh: 无法按 id 查找镜像，而容器正是用 id 创建的。
  changes:
    - file: images.ts
      from: if (id !== undefined) return this.#images.get(id);
      to: if (id !== undefined) return undefined;

old-hub-name-gets-no-library:
  killed-by: reference.normalize
  mistake:
    en: The check for the library/ prefix runs before index.docker.io is changed to docker.io, so names with the old domain do not get the prefix.
    zh: 把 index.docker.io 改名之前就判断是否加 library/，这类名称因此缺少前缀。
  changes:
    - file: reference.ts
      from: const isOfficial = domain === hub && !name.includes("/");
      to: const isOfficial = host === hub && !name.includes("/");

opaque-is-a-name:
  killed-by: layers.opaque
  mistake:
    en: Opaque whiteouts are not handled, so deleted files reappear.
    zh: 没有处理 opaque whiteout，已删除的文件又出现了。
  changes:
    - file: layers.ts
      from: |2
          if (name === opaque) {
            for (const child of childrenOf(tree, directory)) remove(tree, child);
            return;
          }
      to: |2
          if (name === opaque) return;

own-network:
  killed-by: bundle.network
  mistake:
    en: Each container gets its own network namespace, so a pod's containers cannot reach each other on localhost.
    zh: 每个容器各建了一个网络命名空间，同一个 Pod 的容器无法通过 localhost 互访。
  changes:
    - file: bundle.ts
      from: 'namespaces: [{ type: "network", path: netns }, { type: "mount" }, { type: "pid" }],'
      to: 'namespaces: [{ type: "network" }, { type: "mount" }, { type: "pid" }],'

path-as-it-is:
  killed-by: layers.adds
  mistake:
    en: Archive paths are used without locate, so ./etc/ and etc become two directories.
    zh: 没有用 locate 处理归档中的路径，./etc/ 和 etc 成了两个目录。
  changes:
    - file: layers.ts
      from: const at = locate(tree, path);
      to: const at = path;

port-is-tag:
  killed-by: reference.port
  mistake:
    en: The last colon is always treated as the start of the tag, so a registry with a port cannot be used.
    zh: 总把最后一个冒号当作标签的开头，带端口的仓库地址无法使用。
  changes:
    - file: reference.ts
      from: 'const [name, tag] = cut(named, colon > named.lastIndexOf("/") ? colon : -1);'
      to: const [name, tag] = cut(named, colon);

present-is-enough:
  killed-by: policy.ensure
  mistake:
    en: An image that is on the node is never pulled again, even with the policy Always.
    zh: 镜像已在节点上就不再拉取，即使策略为 Always。
  changes:
    - file: pull_policy.ts
      from: |2
          if (policy === "Always") return images.pullImage({ image });
      to: ""

removes-ended-only:
  killed-by: runtime.remove-running
  mistake:
    en: removeContainer does not stop a running container first, so it cannot remove it.
    zh: removeContainer 没有先停止运行中的容器，因此删不掉它。
  changes:
    - file: runtime.ts
      from: await this.stopContainer(id, 0);
      to: if (this.#runs(id)) throw new RpcError("FAILED_PRECONDITION", `container "${id}" is running`);

removes-one-name:
  killed-by: images.remove
  mistake:
    en: removeImage removes only one name, so the image still uses disk space.
    zh: removeImage 只删除了一个名称，镜像仍占用磁盘。
  changes:
    - file: images.ts
      from: |2
            if (stored !== undefined) this.#images.delete(stored.id);
      to: |2
            stored?.repoTags.delete(formatReference(pullReference(image)));
            if (stored?.repoTags.size === 0) this.#images.delete(stored.id);

repeated-layer-applied-once:
  killed-by: images.content
  mistake:
    en: The rootfs is built from a map of unique layers, so a layer that the manifest lists twice is applied only once.
    zh: rootfs 是从去重后的层合成的，清单里出现两次的层只应用了一次。
  changes:
    - file: images.ts
      from: const rootfs = unpack(manifest.layers.map((digest) => layers.get(digest)!));
      to: const rootfs = unpack([...layers.values()]);

second-container:
  killed-by: runtime.refuses
  mistake:
    en: A repeated createContainer call creates a second container, so the program runs twice.
    zh: 重复调用 createContainer 会再建一个容器，程序因此运行两份。
  changes:
    - file: runtime.ts
      from: |2
            reserve(this.#inside(podSandboxId), nameOfContainer, config);
      to: ""

second-sandbox:
  killed-by: runtime.repeated
  mistake:
    en: A repeated runPodSandbox call creates a second sandbox, and the first is never removed.
    zh: 重复调用 runPodSandbox 会再建一个沙箱，第一个则再也不会被删除。
  changes:
    - file: runtime.ts
      from: |2
            reserve(this.#sandboxes.values(), nameOfSandbox, config);
      to: ""

shared-files:
  killed-by: bundle.own-files
  mistake:
    en: The bundle shares its rootfs with the image, so containers write into the image.
    zh: bundle 与镜像共用同一个 rootfs，容器的写入会改动镜像。
  changes:
    - file: bundle.ts
      from: "rootfs: new Map(image.rootfs),"
      to: "rootfs: image.rootfs as Map<string, never>,"

slash-means-host:
  killed-by: reference.hub
  mistake:
    en: A Docker Hub user name is mistaken for a registry.
    zh: 把 Docker Hub 的用户名当成了仓库地址。
  changes:
    - file: reference.ts
      from: const isHost = rest !== undefined && (/[.:A-Z]/.test(first) || first === "localhost");
      to: const isHost = rest !== undefined;

slower-pull-wins:
  killed-by: images.together
  mistake:
    en: The slower of two concurrent pulls replaces the stored image, so the name that the faster pull added is lost.
    zh: 两次并发拉取中，后完成的覆盖了已保存的镜像，先完成的那次添加的名称因此丢失。
  changes:
    - file: images.ts
      from: const stored = this.#images.get(manifest.config) ?? known;
      to: const stored = known;

starts-without-network:
  killed-by: runtime.stopped-sandbox
  mistake:
    en: Containers can start in a stopped sandbox, which has no network.
    zh: 沙箱已停止、没有网络时，仍然可以启动容器。
  changes:
    - file: runtime.ts
      from: |2
            if (!sandbox.ready)
              throw new RpcError("FAILED_PRECONDITION", `sandbox "${sandbox.id}" is not ready`);
      to: ""

tag-not-checked:
  killed-by: reference.refuses
  mistake:
    en: An empty tag is treated as no tag, so a name that ends in a colon pulls latest.
    zh: 把空标签当成了没有标签，以冒号结尾的名称会拉取 latest。
  changes:
    - file: reference.ts
      from: (tag === undefined || tagPattern.test(tag)) &&
      to: (!tag || tagPattern.test(tag)) &&

tag-on-both:
  killed-by: images.moved-tag
  mistake:
    en: A tag that has moved also stays on the old image, so containers may start from either.
    zh: 标签改指新镜像后仍留在旧镜像上，容器可能从其中任何一个启动。
  changes:
    - file: images.ts
      from: |2
              for (const { repoTags } of this.#images.values()) repoTags.delete(tag);
      to: ""

top-layer-first:
  killed-by: images.rootfs
  mistake:
    en: The lowest layer is left out of the rootfs, along with the shell and libraries in it.
    zh: rootfs 漏掉了最底层，其中的 shell 和库都不见了。
  changes:
    - file: images.ts
      from: const rootfs = unpack(manifest.layers.map((digest) => layers.get(digest)!));
      to: const rootfs = unpack(manifest.layers.slice(1).map((digest) => layers.get(digest)!));

value-cut:
  killed-by: bundle.environment
  mistake:
    en: An environment variable is split at its last equals sign instead of its first.
    zh: 在最后一个等号处切分环境变量，而不是第一个。
  changes:
    - file: bundle.ts
      from: const equals = variable.indexOf("=");
      to: const equals = variable.lastIndexOf("=");

value-split:
  killed-by: bundle.environment
  mistake:
    en: An environment variable is split at every equals sign, which truncates its value.
    zh: 在每个等号处都切分环境变量，值因此被截断。
  changes:
    - file: bundle.ts
      from: |2
            const equals = variable.indexOf("=");
            values.set(variable.slice(0, equals), variable.slice(equals + 1));
      to: |2
            const [name = "", value = ""] = variable.split("=");
            values.set(name, value);

variables-twice:
  killed-by: bundle.environment
  mistake:
    en: A variable that both the image and the pod set appears twice, so it is unclear which value applies.
    zh: 镜像和 Pod 都设置的变量出现了两次，无法确定哪个值生效。
  changes:
    - file: bundle.ts
      from: |2
          for (const { key, value } of envs) values.set(key, value);
          return [...values].map(([name, value]) => `${name}=${value}`);
      to: |2
          const ofPod = envs.map(({ key, value }) => `${key}=${value}`);
          return [...[...values].map(([name, value]) => `${name}=${value}`), ...ofPod];

waits-for-ever:
  killed-by: runtime.grace
  mistake:
    en: SIGKILL is never sent, so a pod that ignores SIGTERM is never deleted.
    zh: 从不发送 SIGKILL，忽略 SIGTERM 的 Pod 永远删不掉。
  changes:
    - file: runtime.ts
      from: await Promise.race([ended, this.parts.clock.sleep(timeout)]);
      to: await ended;

whiteout-for-each:
  killed-by: changes.deleted
  mistake:
    en: Every file in a deleted directory gets its own whiteout, although one is enough.
    zh: 被删除目录里的每个文件都生成了 whiteout，其实一个就够了。
  changes:
    - file: changes.ts
      from: const directoryStays = directory === "" || upper.get(directory)?.type === "dir";
      to: const directoryStays = directory === "" || upper.get(directory)?.type !== "file";

whiteout-in-file:
  killed-by: changes.replaced
  mistake:
    en: Whiteouts are written below a path that is now a file, so the layer cannot be unpacked.
    zh: 在已变成文件的路径下生成了 whiteout，镜像层无法解包。
  changes:
    - file: changes.ts
      from: const directoryStays = directory === "" || upper.get(directory)?.type === "dir";
      to: const directoryStays = directory === "" || upper.has(directory);

whiteout-of-files-only:
  killed-by: layers.whiteout
  mistake:
    en: A whiteout removes a directory but not the files in it.
    zh: whiteout 删除了目录，却没有删除其中的文件。
  changes:
    - file: layers.ts
      from: remove(tree, join(directory, hidden));
      to: tree.delete(join(directory, hidden));

written-through:
  killed-by: layers.links
  mistake:
    en: A file is written through an existing symlink, so a layer can overwrite files that it does not name.
    zh: 顺着已有的符号链接写入文件，镜像层可以借此覆盖别的文件。
  changes:
    - file: layers.ts
      from: |2
          const at = locate(tree, path);
      to: |2
          const link = tree.get(locate(tree, path));
          const at = locate(tree, link?.type === "symlink" ? link.linkname! : path);
