const en = {
  noParts: (folder: string, labs: string) =>
    `Found no lab folders in ${folder}. Name each folder after its lab: ${labs}.`,
  portTaken: (port: number) => `Can't listen on port ${port}. Pick another one with --port.`,
  parts: (labs: string) =>
    labs
      ? `Your parts: ${labs}. The rest are references.`
      : "All parts are references. Add your own with --parts.",
  absent: (lab: string) =>
    `Your ${lab} does not run here. Clusters of over 10 nodes, and some missions, lack that component.`,
  ready: (url: string) => `The cluster is at ${url}. In another terminal, run:`,
  prompt:
    'Type "help" here for commands that break things or skip time. "timeline" shows the run so far, and "rewind M:SS" goes back in it. Ctrl+C interrupts a command. Press it twice at the prompt to stop the cluster.',
  quitWarning: "Press Ctrl+C again to stop the cluster. Its state is not saved.",
  restarted: (labs: string, processes: string) =>
    `${labs} changed. Restarted: ${processes || "nothing"}.`,
  kept: "The previous version keeps running.",
  crashed: (process: string, error: string) => `${process} crashed: ${error}`,
  runs: {
    usage: `timeline       list this run's commands, writes and faults
rewind M:SS    continue in a new branch from that time
branch [N]     compare the branches, or switch to one. 0 is the original`,
    outside: (first: string, last: string) => `Choose a time from ${first} to ${last}.`,
    full: (most: number) =>
      `There are ${most} runs, which is the limit. Restart the command to begin again.`,
    noBranch: (last: number) => `Choose a branch from 0 to ${last}.`,
    branched: (number: number, time: string) =>
      `Branch ${number} continues from ${time}, and kubectl now talks to it. "branch 0" returns to the original.`,
    fault: (fault: string, until: string) => `fault: ${fault}, until ${until}`,
    switched: "(other parts)",
    pods: "Share of ready pods:",
    traffic: "Share of successful requests:",
  },
  mission: {
    listed: (count: number) =>
      `${count} missions work with your own kubectl. Start one with --mission <id>. For any other mission, that says why it doesn't.`,
    unknown: (id: string, similar?: string) =>
      `There is no mission "${id}".${similar ? ` Did you mean "${similar}"?` : ""} To list the missions, use --mission without an id.`,
    unplayable: (id: string, reason: string) =>
      `The mission ${id} can't be played with your own kubectl. ${reason}`,
    obstacles: {
      exam: "It is kept for exams.",
      "try-it": "It is an exercise inside a lesson. Open it there.",
      source: "Its fix is a change to a component's source, which needs the editor on its page.",
      output:
        "It checks your commands or their output, which the cluster can't see in another terminal. Play it on its page.",
      files: "It checks the files in its page's editor. Play it there.",
    },
    files: (folder: string, names: readonly string[]) =>
      `The mission's files are in ${folder}: ${names.join(", ")}`,
    unwritable: (cause: string) =>
      `Can't write the mission's files: ${cause}. Run the command in a folder that you can write to.`,
    kept: (names: readonly string[]) =>
      `These files differ from the originals, and were kept: ${names.join(", ")}. For the originals, delete them and start again.`,
    commands: `Type these here:
  hint           show the next hint
  goals          show the story and the goals again
  sleep 30s      skip ahead
  pause          stop the clock
  curl SERVICE   send a request inside the cluster
  ssh MACHINE    log in to a node or a control plane machine
  why TYPE/NAME  explain an object, which may give the cause away
  help           list all commands`,
    practice:
      "This is practice. It earns no grade, and nothing is recorded. Ctrl+C interrupts a command. Press it twice at the prompt to end the attempt.",
    quitWarning: "Press Ctrl+C again to end this attempt. It is not saved.",
    paused: "The clock is paused until your next command, here or with kubectl.",
    waiting: "The review begins when your commands have stopped changing the cluster.",
    objected: "This is not a good fix yet. It is reviewed again after your next change.",
    irreversible: "This can't be undone, so this attempt has failed.",
    inputEnded: "The input has ended. Skipping up to two minutes for the goals to be reached.",
    unfinished: "The attempt has ended before the mission was complete.",
    again: "Run the command again to start over, or with another --seed for another variant.",
  },
  link: {
    problems: {
      damaged: "The link is incomplete or damaged. Copy all of it, and put it in quotes.",
      newer: "The link was made on a newer version. Update this copy, and try again.",
      "too-large":
        "The link is larger than a link to a run may be. Ask for a link to an earlier moment.",
      "too-long":
        "The link's run is longer than a link may hold. Ask for a link to an earlier moment.",
    },
    noMission: (id: string) => `The link is for the mission ${id}, which this course doesn't have.`,
    differs:
      "The link was made on another version or with other parts, and its commands give other results here.",
    noEditor: "There is no editor here. Use real kubectl to edit an object.",
  },
};

const zh: typeof en = {
  noParts: (folder, labs) => `在 ${folder} 中没有找到实验目录。目录名应与实验同名：${labs}。`,
  portTaken: (port) => `无法监听 ${port} 端口。请用 --port 换一个。`,
  parts: (labs) =>
    labs
      ? `你的组件：${labs}。其余使用参考实现。`
      : "所有组件都是参考实现。可以用 --parts 换上你自己的。",
  absent: (lab) => `你的 ${lab} 不会在这里运行：超过 10 个节点的集群和部分任务里没有这个组件。`,
  ready: (url) => `集群地址是 ${url}。请在另一个终端中运行：`,
  prompt:
    "在这里输入 help，可以查看注入故障和快进时间的命令。timeline 显示到目前为止的运行，rewind M:SS 回到其中某个时刻。Ctrl+C 中断当前命令，在提示符下连按两次则停止集群。",
  quitWarning: "再按一次 Ctrl+C 将停止集群，集群的状态不会保存。",
  restarted: (labs, processes) => `${labs} 有改动。已重启：${processes || "无"}。`,
  kept: "上一个版本继续运行。",
  crashed: (process, error) => `${process} 崩溃：${error}`,
  runs: {
    usage: `timeline       列出这次运行的命令、写请求和故障
rewind M:SS    从该时刻创建分支并继续运行
branch [N]     对比各个分支，或切换到某个分支。0 是原始运行`,
    outside: (first, last) => `请选择 ${first} 到 ${last} 之间的时刻。`,
    full: (most) => `已有 ${most} 次运行，达到了上限。请重新启动本命令。`,
    noBranch: (last) => `请选择 0 到 ${last} 之间的分支。`,
    branched: (number, time) =>
      `分支 ${number} 从 ${time} 继续运行，kubectl 现在连接的是它。输入 branch 0 可回到原始运行。`,
    fault: (fault, until) => `故障：${fault}，持续到 ${until}`,
    switched: "（更换了组件）",
    pods: "就绪 Pod 的比例：",
    traffic: "成功请求的比例：",
  },
  mission: {
    listed: (count) =>
      `以上 ${count} 个任务可以用你自己的 kubectl 完成，用 --mission <id> 开始。如果指定其他任务，命令会说明它为什么不行。`,
    unknown: (id, similar) =>
      `没有名为“${id}”的任务。${similar ? `是不是想找“${similar}”？` : ""}只写 --mission、不写 id，可以列出所有任务。`,
    unplayable: (id, reason) => `任务 ${id} 不能用你自己的 kubectl 完成。${reason}`,
    obstacles: {
      exam: "它只用于考试。",
      "try-it": "它是课文中的小练习，请在课文里打开。",
      source: "它需要修改组件的源码，请使用任务页面上的编辑器。",
      output: "它要检查你的命令或命令的输出，而集群看不到另一个终端里的内容。请在任务页面上完成。",
      files: "它要检查页面编辑器里的文件，请在任务页面上完成。",
    },
    files: (folder, names) => `任务的文件在 ${folder} 中：${names.join("、")}`,
    unwritable: (cause) => `无法写入任务的文件：${cause}。请换到一个可写的目录再运行。`,
    kept: (names) =>
      `这些文件与原始内容不同，已原样保留：${names.join("、")}。如需原始内容，请删除它们后重新开始。`,
    commands: `可以在这里输入：
  hint           查看下一条提示
  goals          再看一遍任务背景和目标
  sleep 30s      快进时间
  pause          暂停时钟
  curl SERVICE   在集群内发送请求
  ssh MACHINE    登录节点或控制平面的机器
  why TYPE/NAME  查看对象的来龙去脉，可能会直接揭示原因
  help           列出所有命令`,
    practice:
      "这只是练习，不计成绩，也不会留下记录。Ctrl+C 中断当前命令，在提示符下连按两次则结束本次尝试。",
    quitWarning: "再按一次 Ctrl+C 将结束本次尝试，进度不会保存。",
    paused: "时钟已暂停。在这里输入命令或使用 kubectl 后，它会继续运行。",
    waiting: "等你的命令不再修改集群，评审就会开始。",
    objected: "这个修复还不够好。你再次修改后会重新评审。",
    irreversible: "这个后果无法挽回，本次尝试失败。",
    inputEnded: "输入已结束。最多快进两分钟，等待目标达成。",
    unfinished: "本次尝试已结束，任务尚未完成。",
    again: "再次运行这条命令可以重新开始，换一个 --seed 可以尝试其他变体。",
  },
  link: {
    problems: {
      damaged: "链接不完整或已损坏。请完整复制，并加上引号。",
      newer: "链接来自更新的版本。请先更新本地副本再试。",
      "too-large": "链接超过了大小上限。请让对方选择更早的时刻再分享。",
      "too-long": "链接中的运行超过了时长上限。请让对方选择更早的时刻再分享。",
    },
    noMission: (id) => `链接属于任务 ${id}，但本课程没有这个任务。`,
    differs: "链接来自另一个版本或使用了别的组件，同样的命令在这里得到了不同的结果。",
    noEditor: "这里没有编辑器。请用真实的 kubectl 编辑对象。",
  },
};

export const clusterMessages = { en, zh };
