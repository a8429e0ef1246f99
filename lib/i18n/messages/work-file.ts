export const en = {
  title: "Back up your work",
  help: "The file contains your code, its recent versions, your progress and your cluster’s files. Loading a file adds to your work here and deletes nothing.",
  save: "Save all work",
  load: "Load a file",
  loaded: (labs: number, stages: number, lessons: number) =>
    `The file was loaded. Labs with code: ${labs}. Finished stages and missions: ${stages}. Lessons read: ${lessons}.`,
  bothKept: (labs: string) =>
    `These labs already had different code: ${labs}. The newer version is now in the editor, and the older one is in the lab’s version history.`,
  refused: (labs: string) =>
    `The code for these labs could not be saved to your account, probably because it is too large: ${labs}. Keep the file.`,
  clusterFilesUnsaved:
    "The cluster’s files were not loaded because this browser’s storage is full. Keep your backup file.",
  unverified:
    "Results loaded from a file are not verified. To record a pass, open the lab and submit your code.",
  problems: {
    "too-large":
      "The file is larger than {limit} MB, so it was not loaded. Choose a file that you saved on this page.",
    unreadable:
      "The file is incomplete, damaged or of another type. Nothing was changed. Save your work again, and load the new file.",
    "other-format":
      "This is not a Reconcile backup. Nothing was changed. Choose a file that you saved with “Save all work”.",
    "newer-version":
      "The file comes from a newer version of the course. Nothing was changed. Ask the administrator to update this site.",
    damaged:
      "The file is damaged at “{where}”. Nothing was changed. Save your work again, and load the new file.",
    "account-unreachable":
      "The server could not be reached, so the operation did not finish. Nothing was lost. Check that you are online and signed in, and try again in a minute.",
    storage:
      "This browser’s storage is full or blocked, so the operation did not finish. Nothing was lost. Free some space or allow this site to store data, and try again.",
    unknown:
      "The operation did not finish ({where}). Nothing was lost. Reload the page and try again.",
  },
};

export const zh: typeof en = {
  title: "用文件保存学习记录",
  help: "文件包含你的代码及其近期版本、学习进度和集群里的文件。导入只会与这里已有的内容合并，不会删除任何东西。",
  save: "保存全部记录",
  load: "导入文件",
  loaded: (labs, stages, lessons) =>
    `导入完成：${labs} 个实验的代码，${stages} 个已完成的阶段和任务，${lessons} 节已读的课。`,
  bothKept: (labs) =>
    `这些实验原本已有不同的代码：${labs}。较新的一份现在在编辑器里，另一份保存在实验的历史版本中。`,
  refused: (labs) => `这些实验的代码未能保存到账号，可能是因为太大：${labs}。请保留这个文件。`,
  clusterFilesUnsaved: "浏览器的存储空间不足，集群里的文件没有导入。请保留这个文件。",
  unverified: "文件里的通过记录未经验证。要计入成绩，请打开实验并提交。",
  problems: {
    "too-large": "文件超过 {limit} MB，没有导入。请选择在这个页面保存的文件。",
    unreadable: "文件不完整、已损坏或类型不对，没有做任何改动。请重新保存一份再导入。",
    "other-format": "这不是学习记录文件，没有做任何改动。请选择用“保存全部记录”得到的文件。",
    "newer-version": "生成这个文件的课程版本比本站新，没有做任何改动。请联系网站管理员升级。",
    damaged: "文件在“{where}”处已损坏，没有做任何改动。请重新保存一份再导入。",
    "account-unreachable":
      "连不上服务器，操作没有完成，但没有丢失任何内容。请确认已联网并已登录，一分钟后再试。",
    storage:
      "浏览器的存储空间已满或被禁用，操作没有完成，但没有丢失任何内容。请清理空间或允许本站存储数据后再试。",
    unknown: "操作没有完成（{where}），但没有丢失任何内容。请刷新页面后再试。",
  },
};
