import { fill } from "@/lib/i18n/fill";
import type { Text } from "@/lib/contract/text";

const en = {
  badNamespace:
    'The namespace must be reconcile-run or reconcile-run-<suffix>, not "{namespace}". A suffix has up to 40 lowercase letters, digits and hyphens.',

  noKubeconfig:
    "Name a kubeconfig file with --kubeconfig FILE. There is no default, so that you cannot reach the wrong cluster by accident.\nWith kind: kind export kubeconfig --kubeconfig kind.kubeconfig",
  unreadableKubeconfig: "Cannot read the kubeconfig {file} ({reason}). Check the path.",
  notKubeconfig: "{file} is not a valid kubeconfig: {reason}",
  notText: "{file} is not a valid kubeconfig: it is not a text file.",
  noContexts: "{file} is not a valid kubeconfig: it has no contexts.",
  whichContext:
    "{file} has several contexts, and its current-context is never used. Choose one with --context: {contexts}",
  unknownContext: '{file} has no context "{context}". Its contexts are: {contexts}',
  incompleteContext:
    'The context "{context}" in {file} is incomplete. It must name a user and a cluster from that file, and the cluster needs an https:// or http:// server URL.',
  remote:
    'The server of the context "{context}" is {server}, which is not a direct loopback connection. Nothing was sent.\nIf you may experiment on that cluster, add: --allow-remote {context}',

  badCredentials:
    'Cannot use the context "{context}" in {file}: {reason}\nCheck its certificate files and its credential plugin, or export the kubeconfig again.',
  unauthorized:
    '{server} rejected the credentials of the context "{context}" ({reason}). The token or client certificate has expired, or is for another cluster.\nPut new credentials into {file}, and run the command again.',
  untrusted:
    "The certificate of {server} is not trusted: {reason}\nIt does not match the certificate authority or server name in {file}. If you have recreated the cluster, export its kubeconfig again.",
  unreachable: "Cannot reach {server}: {reason}\nCheck that the cluster is running.",
  unreachableByProxy:
    "Cannot reach {server} through the proxy {proxy}: {reason}\nCheck that the cluster and the proxy are running. To connect directly, add the server to NO_PROXY, and remove any proxy-url from {file}.",
  forbidden:
    "The server denied a request: {reason}\nIf a right is missing, run the part with --print-rbac, and apply that manifest as an administrator.",
  missingRights:
    'The user of the context "{context}" lacks these rights:\n{rights}\nRun the same command with --print-rbac, and apply that manifest as an administrator. It grants them to a ServiceAccount.',
  requestFailed: "A request to {server} failed: {reason}",

  foreignNamespace:
    "The namespace {namespace} exists, but reconcile run did not create it, so nothing was changed. Choose another one with --namespace reconcile-run-<suffix>.",
  terminating:
    "The namespace {namespace} is still being deleted. Wait until it is gone, or choose another one with --namespace.",
  foreignCrd:
    "The CRD {name} exists, but was not created for this namespace, so it was not changed. Give your CRD another group.",
  notEstablished: "The server has not accepted the CRD {name}: {reason}",
  deleted: "Deleting {object}.",
  namespaceKept:
    "The namespace {namespace} was kept, because reconcile run did not create it. If nobody needs anything in it, an administrator can delete it with:\n  kubectl delete namespace {namespace}",
  labelRemoved: "Removed the label {label} from the namespace {namespace}.",
  labelLeft:
    "The namespace still has the label {label}. An administrator can remove it with:\n  kubectl label namespace {namespace} {label}-",
  nothingToDelete: "There is nothing to delete for the namespace {namespace}.",
  leftToAdmin:
    "This user may not delete everything. An administrator can remove any leftovers with:\n  kubectl delete {resources} -l {selector}",

  noProject:
    'There is no {file}. Name the folder of a controller project, or create one with "npm run new controller".',
  badProject: "{file} must export crd, rules and start:\n{reason}",
  loadFailed: "Cannot load your code: {reason}",
  noPartsFolder: "The folder {folder} does not exist. Check the path after --parts.",
  notCompiled: "Cannot load your lab: {reason}",
  testing: "Testing your code for {lab} …",
  notPassed:
    'Your {lab} lab in {folder} does not pass its tests yet, so the reference runs instead. "npm test" shows why, and --skip-tests runs your code anyway.',
  notTested:
    "The grader failed to test your {lab} lab, so the reference runs instead. Try again, or add --skip-tests.",
  noTests:
    'Your {lab} lab in {folder} has no tests, so the reference runs instead. "npm run get" adds them, and --skip-tests runs your code anyway.',
  ownLab: "Your code: {lab} ({folder})",
  ownFiles:
    "Your code: part of {lab} ({folder})\n  Your files: {own}\n  The reference's, until you finish them: {others}",
  references: "Reference code: {labs}",
  noLabs:
    'Found none of these labs in {folder}. Download yours with "npm run get <lab>", or name their folder with --parts.',

  target: "Context {context}, server {server}, namespace {namespace}",
  notSandboxed:
    "The code is not sandboxed: it can read your files and use this kubeconfig. Run only code that you trust.",
  rights: "It needs these RBAC rules (--print-rbac prints them as a manifest):\n{rights}",
  tryInformer: "\nIn another terminal, try:\n  {kubectl} create configmap hello",
  tryScheduler:
    "\nIt schedules the pods in {namespace} that have schedulerName: {namespace}. Save this as pod.yaml:\n\n{pod}\nIn another terminal, try:\n  {kubectl} apply -f pod.yaml",
  tryLeaderElection:
    "\nStart a second copy in another terminal, and watch the Lease:\n  {kubectl} get lease {lease} --watch",
  tryController: "\nIn another terminal, create a {kind}:\n  {kubectl} apply -f <file>",
  otherNamespace:
    "Your controller does not see {object}, because it runs only in the namespace {namespace}. Create the object there, with -n {namespace}.",
  running:
    'Saving a file restarts the code. Ctrl+C stops it, and "npm run run -- clean-up" deletes what it created.\n',
  restarting: "{changed} changed. Restarting.",
  kept: "The previous version keeps running.",
  crashed: "The code crashed: {reason}\nSave a change to start it again.",
};

const zh: typeof en = {
  badNamespace:
    "命名空间只能是 reconcile-run 或 reconcile-run-<后缀>，不能是“{namespace}”。后缀最多 40 个字符，可以使用小写字母、数字和连字符。",

  noKubeconfig:
    "请用 --kubeconfig FILE 指定 kubeconfig 文件。为了避免误连其他集群，这个选项没有默认值。\n使用 kind 时可以这样导出：kind export kubeconfig --kubeconfig kind.kubeconfig",
  unreadableKubeconfig: "无法读取 kubeconfig 文件 {file}（{reason}）。请检查路径。",
  notKubeconfig: "{file} 不是有效的 kubeconfig：{reason}",
  notText: "{file} 不是有效的 kubeconfig：它不是文本文件。",
  noContexts: "{file} 不是有效的 kubeconfig：其中没有任何上下文。",
  whichContext:
    "{file} 中有多个上下文，而本命令不会使用 current-context。请用 --context 选择一个：{contexts}",
  unknownContext: "{file} 中没有上下文“{context}”。可选的有：{contexts}",
  incompleteContext:
    "{file} 中的上下文“{context}”不完整。它引用的用户和集群必须在该文件中定义，集群的 server 必须是 https:// 或 http:// 开头的 URL。",
  remote:
    "上下文“{context}”的服务器是 {server}，不是直连的回环地址，因此没有发送任何请求。\n如果你可以在这个集群上做实验，请加上：--allow-remote {context}",

  badCredentials:
    "无法使用 {file} 中的上下文“{context}”：{reason}\n请检查它的证书文件和凭据插件，或者重新导出 kubeconfig。",
  unauthorized:
    "{server} 拒绝了上下文“{context}”的凭据（{reason}）。令牌或客户端证书已过期，或者属于另一个集群。\n请更新 {file} 中的凭据，然后重新运行。",
  untrusted:
    "{server} 的证书不受信任：{reason}\n它与 {file} 中的 CA 或服务器名称不匹配。如果集群重建过，请重新导出 kubeconfig。",
  unreachable: "无法连接 {server}：{reason}\n请确认集群正在运行。",
  unreachableByProxy:
    "无法通过代理 {proxy} 连接 {server}：{reason}\n请确认集群和代理都在运行。如果想直接连接，请把服务器地址加入 NO_PROXY，并删除 {file} 中的 proxy-url（如果有）。",
  forbidden:
    "服务器拒绝了请求：{reason}\n如果是缺少权限，请加上 --print-rbac 运行该组件，再以管理员身份应用输出的清单。",
  missingRights:
    "上下文“{context}”的用户缺少以下权限：\n{rights}\n请加上 --print-rbac 运行同一条命令，再以管理员身份应用输出的清单。它会把这些权限授予一个 ServiceAccount。",
  requestFailed: "发往 {server} 的请求失败：{reason}",

  foreignNamespace:
    "命名空间 {namespace} 已存在，但不是 reconcile run 创建的，因此没有做任何改动。请用 --namespace reconcile-run-<后缀> 换一个。",
  terminating: "命名空间 {namespace} 还在删除中。请等它删除完毕，或者用 --namespace 换一个。",
  foreignCrd:
    "CRD {name} 已存在，但不是为这个命名空间创建的，因此没有改动它。请给你的 CRD 换一个组名。",
  notEstablished: "服务器没有接受 CRD {name}：{reason}",
  deleted: "正在删除 {object}。",
  namespaceKept:
    "命名空间 {namespace} 不是 reconcile run 创建的，因此没有删除。如果其中的内容都不再需要，管理员可以这样删除它：\n  kubectl delete namespace {namespace}",
  labelRemoved: "已移除命名空间 {namespace} 的标签 {label}。",
  labelLeft:
    "命名空间仍带有标签 {label}。管理员可以这样移除它：\n  kubectl label namespace {namespace} {label}-",
  nothingToDelete: "命名空间 {namespace} 没有需要清理的对象。",
  leftToAdmin:
    "当前用户无权删除全部对象。如有残留，管理员可以这样清理：\n  kubectl delete {resources} -l {selector}",

  noProject: '找不到 {file}。请指定控制器项目的目录，或者用 "npm run new controller" 创建一个。',
  badProject: "{file} 必须导出 crd、rules 和 start：\n{reason}",
  loadFailed: "无法加载你的代码：{reason}",
  noPartsFolder: "目录 {folder} 不存在。请检查 --parts 后面的路径。",
  notCompiled: "无法加载你的实验代码：{reason}",
  testing: "正在测试你的代码：{lab}……",
  notPassed:
    '{folder} 中的 {lab} 实验还没通过测试，因此改用参考实现。"npm test" 可以查看原因；加上 --skip-tests 则仍然运行你的代码。',
  notTested:
    "评测程序出错，没能测试你的 {lab} 实验，因此改用参考实现。请重试，或者加上 --skip-tests。",
  noTests:
    '{folder} 里没有 {lab} 实验的测试，因此改用参考实现。可以用 "npm run get" 补上测试，或者加上 --skip-tests 直接运行你的代码。',
  ownLab: "你的代码：{lab}（{folder}）",
  ownFiles:
    "你的代码：{lab} 的一部分（{folder}）\n  你的文件：{own}\n  尚未完成、暂用参考实现的文件：{others}",
  references: "参考实现：{labs}",
  noLabs:
    '在 {folder} 中没有找到这些实验。可以用 "npm run get <实验>" 下载你的代码，或者用 --parts 指定目录。',

  target: "上下文 {context}，服务器 {server}，命名空间 {namespace}",
  notSandboxed:
    "代码不在沙箱中运行：它可以读取你的文件，也可以使用这份 kubeconfig。请只运行可信的代码。",
  rights: "需要以下 RBAC 规则（--print-rbac 可以输出对应的清单）：\n{rights}",
  tryInformer: "\n在另一个终端中试试：\n  {kubectl} create configmap hello",
  tryScheduler:
    "\n它只调度 {namespace} 中设置了 schedulerName: {namespace} 的 Pod。把下面的内容保存为 pod.yaml：\n\n{pod}\n在另一个终端中试试：\n  {kubectl} apply -f pod.yaml",
  tryLeaderElection:
    "\n在另一个终端中再启动一份，并观察 Lease：\n  {kubectl} get lease {lease} --watch",
  tryController: "\n在另一个终端中创建一个 {kind}：\n  {kubectl} apply -f <文件>",
  otherNamespace:
    "控制器只在命名空间 {namespace} 中运行，所以看不到 {object}。请加上 -n {namespace}，在那里创建这个对象。",
  running:
    '保存文件后代码会重启。按 Ctrl+C 停止；"npm run run -- clean-up" 可以删除它创建的对象。\n',
  restarting: "{changed} 有改动，正在重启。",
  kept: "上一个版本继续运行。",
  crashed: "代码崩溃了：{reason}\n修改并保存后会重新启动。",
};

export function message(
  code: keyof typeof en,
  values: Readonly<Record<string, string>> = {},
): Text {
  return { en: fill(en[code], values), zh: fill(zh[code], values) };
}
