/** The people in a class: their roles, joining, and the People page. */
import type { CourseHas } from "../course-has";

export const en = {
  role: {
    student: "Student",
    assistant: "Teaching assistant",
    instructor: "Instructor",
  },
  join: {
    title: "Join a class",
    code: "Class code",
    next: "Continue",
    named: (name: string) => `Join ${name}`,
    submit: "Join",
    guest: "You have been invited to a class. Sign in or create an account to join it.",
    as: (name: string, role: string) => `This invitation is for ${name} (${role}).`,
    known: (name: string, role: string) => `This class has you as ${name} (${role}).`,
    rosterOnly:
      "This class admits only the students on its roster. Say who you are, and your instructor will confirm it.",
    waiting:
      "Your request has been sent. The class opens once your instructor has confirmed it. You can start on the course now: what you submit will count.",
    awaited: "Waiting for your instructor to confirm you",
    choose: "Choose your section",
    noSection: "No section",
    nameHint: "As it appears on your instructor’s roster.",
    numberHint: "Enter it if you have one, so that your instructor can find you on the roster.",
    privacy: (has: CourseHas) =>
      [
        "Instructors and teaching assistants see your name, e-mail address, when you were last active, and which assigned lessons you have read.",
        has.labs &&
          "They see your submissions for assigned labs, which they can check for similarity. They also see when a submission is mostly the reference solution, and whether you opened the reference before finishing. They cannot read your drafts, except for the code that you send with a question.",
        "They can replay any commands that you run in assigned work and exams.",
        has.labs &&
          "They may show the code of a failing submission in a lecture, without your name.",
        "The site shows your classmates nothing about you.",
      ]
        .filter(Boolean)
        .join(" "),
  },
  person: {
    name: "Name",
    email: "E-mail",
    studentNumber: "Student ID",
    section: "Section",
  },
  people: {
    invite: "Invite students",
    inviteText:
      "Send the link, or have students enter the code under Classes in their account menu.",
    localLink:
      "The links on this page work only on the computer that runs the site. Open the site at an address that students can reach, or have its host set NEXTAUTH_URL to that address.",
    closed: "Joining with this code is turned off. You can turn it on in Settings.",
    copy: "Copy link",
    copyPersonal: "Copy invitation",
    copied: "Copied",
    students: "Students",
    assistants: "Teaching assistants",
    assistantsText:
      "They see every student’s work, can comment on it, and can give extra time in an exam. If you allow it, they can enter scores in a hand-marked column. They cannot change other grades, assignments, people or settings.",
    instructors: "Instructors",
    add: {
      student: "Add a student",
      assistant: "Add a teaching assistant",
      instructor: "Add a co-instructor",
    },
    addText: "You will get a personal invitation link to send them. It works once.",
    joined: "Joined",
    unconfirmed: "Unconfirmed",
    accountDeleted: "Account deleted",
    keptNotice: (time: string) =>
      `This student’s account was deleted on ${time}, with their code and commands. The class keeps their results until an instructor removes them under People.`,
    removeKept:
      "This student’s account is deleted. Removing the entry takes their results out of the gradebook for good.",
    editText:
      "If you change the section, the student keeps their scores, and the dates of the work that they have started.",
    account: ({ name, email }: { name: string; email: string }) => `Account: ${name}, ${email}`,
    removeText:
      "They lose access, and leave the roster and the gradebook. A student who joins again with the same account gets their scores and exam sittings back, and no second sitting.",
  },
};

export const zh: typeof en = {
  role: {
    student: "学生",
    assistant: "助教",
    instructor: "教师",
  },
  join: {
    title: "加入班级",
    code: "班级码",
    next: "下一步",
    named: (name) => `加入“${name}”`,
    submit: "加入",
    guest: "你收到了一个班级邀请。登录或注册后即可加入。",
    as: (name, role) => `这份邀请发给：${name}（${role}）。`,
    known: (name, role) => `你在这个班级的身份是：${name}（${role}）。`,
    rosterOnly: "这个班级只接收名单上的学生。请填写你的信息，等待老师确认。",
    waiting: "申请已提交，老师确认后即可进入班级。你现在就可以开始学习，提交的作业同样算数。",
    awaited: "等待老师确认",
    choose: "请选择你所在的分班",
    noSection: "不属于任何分班",
    nameHint: "请与老师名单上的姓名保持一致。",
    numberHint: "有学号请务必填写，方便老师核对名单。",
    privacy: (has) =>
      [
        "教师和助教可以看到你的姓名、邮箱、最近活跃时间，以及布置的课程是否已读。",
        has.labs &&
          "他们可以看到作业涉及的实验提交，并可对提交查重，还能看到你的提交是否与参考实现高度相似，以及你是否在完成前看过参考实现。除了提问时附带的代码，他们看不到你的草稿。",
        "如果你在作业或考试中执行了命令，他们可以回放。",
        has.labs && "讲课时，他们可能匿名展示某次未通过的提交的代码。",
        "本站不会向同学显示你的任何信息。",
      ]
        .filter(Boolean)
        .join(""),
  },
  person: {
    name: "姓名",
    email: "邮箱",
    studentNumber: "学号",
    section: "分班",
  },
  people: {
    invite: "邀请学生",
    inviteText: "把链接发给学生，或让学生在账号菜单的“班级”里输入班级码。",
    localLink:
      "本页的链接只能在运行站点的那台电脑上打开。请改用学生能访问的网址打开本站，或请运维人员把 NEXTAUTH_URL 设为该网址。",
    closed: "目前不能用班级码加入，可以在班级设置里重新开放。",
    copy: "复制链接",
    copyPersonal: "复制专属邀请",
    copied: "已复制",
    students: "学生",
    assistants: "助教",
    assistantsText:
      "助教可以查看所有学生的作业、写批注、在考试中为学生延时，经你允许还可以录入手动评分项的分数，但不能修改其他成绩、作业、成员和班级设置。",
    instructors: "教师",
    add: {
      student: "添加学生",
      assistant: "添加助教",
      instructor: "添加协同教师",
    },
    addText: "添加后会生成专属邀请链接，请发给对方。链接只能使用一次。",
    joined: "已加入",
    unconfirmed: "待确认",
    accountDeleted: "账号已删除",
    keptNotice: (time) =>
      `该学生的账号已于 ${time} 删除，代码和命令记录也一并删除。成绩会一直保留，直到教师在“成员”中将其移除。`,
    removeKept: "这名学生的账号已删除。移除后，其成绩将从成绩表中永久消失。",
    editText: "调整分班后，学生已有的成绩不变，已开始的作业仍按原来的时间计算。",
    account: ({ name, email }) => `账号：${name}，${email}`,
    removeText:
      "该成员将无法访问本班，也不再出现在名单和成绩表中。学生用同一账号重新加入后，成绩和考试记录都会恢复，已考过的考试不能重考。",
  },
};
