import type { CourseHas } from "../course-has";

export const en = {
  title: "Back up your work",
  help: (has: CourseHas, hasAccount: boolean) => {
    const parts = [
      ...(has.labs ? ["your code", "its recent versions"] : []),
      "your progress",
      "your exercises",
      ...(has.missions
        ? ["your attempts at missions", "your practice exam", "your cluster’s files"]
        : []),
    ];
    const records = hasAccount
      ? " It also has your account’s details, submissions and class records, for you to keep."
      : "";
    return `The file contains ${new Intl.ListFormat("en").format(parts)}.${records} Loading a file adds to your work here and deletes nothing.`;
  },
  save: "Save all work",
  load: "Load a file",
  loaded: (labs: number, stages: number, lessons: number) =>
    [
      "The file was loaded.",
      labs && `Labs with code: ${labs}.`,
      stages && `Stages and missions finished: ${stages}.`,
      `Lessons read: ${lessons}.`,
    ]
      .filter(Boolean)
      .join(" "),
  bothKept: (labs: string) =>
    `These labs already had different code: ${labs}. The newer version is now in the editor, and the older one is in the lab’s version history.`,
  tooLarge: (labs: string, kB: number) =>
    `The code of these labs is too large for your account, which accepts ${kB} kB for each lab: ${labs}. It is only in this browser, in the lab’s editor or version history. Shorten it there, and keep the file until then.`,
  refused: (labs: string, files: number) =>
    `Your account refused the code of these labs: ${labs}. It is too large for this server, or has more than ${files} files, an unusual file name or binary data. You can find it in the lab’s version history in this browser. Keep the file.`,
  othersRefused: (count: number) =>
    `Earlier versions or other records that were too large or invalid, and were left out: ${count}. Keep the file if you need them.`,
  clusterFilesUnsaved: (names: string) =>
    `These files of the cluster were not loaded, because they are too large for this browser’s storage or it is blocked: ${names}. Keep your backup file.`,
  leftOut: (labs: string, MB: number) =>
    `The file was saved without the code of these labs, which would make it larger than ${MB} MB: ${labs}. Shorten that code, and save again.`,
  moreLeftOut: (MB: number) =>
    `Some attempts, earlier versions or records of your account were left out, because the file would be larger than ${MB} MB. If you have an account, all of its records are at /api/account/export on this site.`,
  unverified:
    "Results loaded from a file are not verified. To record a pass, open the lab and submit your code.",
  problems: {
    "too-large":
      "The file is larger than {limit} MB, so it was not loaded. Choose a file that you saved on this page.",
    unreadable:
      "The file is incomplete, damaged or of another type. Nothing was changed. Save your work again, and load the new file.",
    "not-utf8":
      "The file is not UTF-8 text. Nothing was changed. If another program has saved it again, load the original, or save it as UTF-8.",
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
  help: (has, hasAccount) => {
    const parts = [
      ...(has.labs ? ["代码及其近期版本"] : []),
      "学习进度",
      "练习",
      ...(has.missions ? ["任务的尝试记录", "模拟考试", "集群里的文件"] : []),
    ];
    const records = hasAccount ? "其中还有你的账号资料、提交记录和班级记录，供你留存。" : "";
    return `文件包含你的${new Intl.ListFormat("zh").format(parts)}。${records}导入只会与这里已有的内容合并，不会删除任何东西。`;
  },
  save: "保存全部记录",
  load: "导入文件",
  loaded: (labs, stages, lessons) =>
    [
      "导入完成：",
      labs && `${labs} 个实验的代码，`,
      stages && `${stages} 个已完成的阶段或任务，`,
      `${lessons} 节已读的课。`,
    ]
      .filter(Boolean)
      .join(""),
  bothKept: (labs) =>
    `这些实验原本已有不同的代码：${labs}。较新的一份现在在编辑器里，另一份保存在实验的历史版本中。`,
  tooLarge: (labs, kB) =>
    `这些实验的代码太大，无法保存到账号（每个实验最多 ${kB} kB）：${labs}。代码目前只在这个浏览器里，可以在实验的编辑器或历史版本中找到。请先精简代码，在此之前保留这个文件。`,
  refused: (labs, files) =>
    `这些实验的代码未能保存到账号：${labs}。原因可能是超出了服务器的大小限制、文件多于 ${files} 个、文件名含特殊字符，或含有二进制数据。在这个浏览器里，可以从实验的历史版本中找到它。请保留这个文件。`,
  othersRefused: (count) =>
    `有 ${count} 个历史版本或其他记录太大或无效，没有导入。如果还需要它们，请保留这个文件。`,
  clusterFilesUnsaved: (names) =>
    `浏览器的存储空间不足或被禁用，集群里的这些文件没有导入：${names}。请保留备份文件。`,
  leftOut: (labs, MB) =>
    `文件已保存，但不含这些实验的代码，否则会超过 ${MB} MB：${labs}。请精简代码后重新保存。`,
  moreLeftOut: (MB) =>
    `为了不超过 ${MB} MB，文件省略了部分尝试记录、历史版本或账号记录。如果你有账号，可以从本站的 /api/account/export 下载它的全部记录。`,
  unverified: "文件里的通过记录未经验证。要计入成绩，请打开实验并提交。",
  problems: {
    "too-large": "文件超过 {limit} MB，没有导入。请选择在这个页面保存的文件。",
    unreadable: "文件不完整、已损坏或类型不对，没有做任何改动。请重新保存一份再导入。",
    "not-utf8":
      "文件不是 UTF-8 编码的文本，没有做任何改动。如果用其他程序另存过，请导入原文件，或另存为 UTF-8。",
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
