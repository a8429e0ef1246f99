/** The errors of classes and LTI. They are part of ./errors. */
export const en = {
  "class-archived":
    "This class is archived, so it cannot be changed. An instructor can restore it in its settings.",
  "work-unfinished":
    "The class is not archived yet. Archiving counts everything that is not excused, and this work does not count yet, or is unmarked or undecided. It would get these scores:",
  "deletion-during-exam":
    "This account has started an exam that is still open. It can be deleted once the exam has closed.",
  "deletion-during-grading":
    "This account has handed in work for a class that is still being graded. Try again in a few minutes, so that the class can keep the score.",
  "class-active": "Archive the class before you delete it.",
  "class-closed": "This class is not accepting new students. Ask your instructor.",
  "code-unknown":
    "This code is wrong or no longer valid. Check it, or ask your instructor for a new one.",
  "section-unknown": "Choose your section from the list. If it is missing, ask your instructor.",
  "nobody-chosen": "Nothing was saved, because no student was chosen.",
  "match-outdated":
    "Somebody else has changed this student or roster entry in the meantime. Check the list again.",
  "match-taken":
    "Another account has this roster entry. If both accounts are one student’s, ask them to delete that one in Settings, and then match the entries. The class keeps its scores.",
  "match-twice": "Nothing was saved, because two students were given the same entry. Choose one.",
  "match-conflict":
    "The account and the roster entry both have answers to the same exam or problem set. Once the student has joined with the class code, an instructor can choose which answers count, with “Match two entries” under People.",
  "nobody-to-erase": "No account and no roster has this address. Check its spelling.",
  "member-exists": "Someone in this class already has this e-mail address or student ID.",
  "last-instructor":
    "A class needs an instructor. Add a co-instructor first, or archive the class.",
  "roster-unreadable":
    "This file cannot be read. In Excel or WPS, choose Save As, then .xlsx or CSV, without a password.",
  "roster-empty": "This file lists no students. Check that you exported the right sheet.",
  "roster-too-large":
    "A file can have up to 10,000 rows and 2 MB. Split it into several files, or copy just the list into a new one.",
  "roster-too-complex":
    "Reading this file takes too much time or memory. Copy just the list into a new workbook, or save it as CSV.",
  "due-invalid":
    "This date and time does not exist in the class’s time zone. Check the year, or pick another time.",
  "extension-early": "An extension has to be later than the assignment’s due date.",
  "extension-after-answers":
    "This student has already seen the solution, which an extension would let them hand in. Override their score, or excuse them.",
  "opens-late": "An assignment has to open before it is due. Change one of the two dates.",
  "nothing-chosen": "Choose at least one assignment.",
  "score-invalid": "Enter a score between 0 and the assignment’s maximum score.",
  "scores-would-change": "Nothing was saved, because this would change existing scores.",
  "reason-invalid": "Give a reason of up to 500 characters.",
  "rubric-invalid":
    "A rubric needs 1 to 8 criteria with different names of up to 80 characters. Each is worth a whole number of points, and together they are worth at most 1,000.",
  "edit-conflict": "Not saved. Somebody has changed the same thing, and it is now:",
  "rubric-changed": "The rubric has changed, so this score was not saved. Reload the page.",
  "marks-without-students":
    "No column says whose scores these are. Include one with the heading “Student ID”, “E-mail” or “Name”.",
  "marks-changed":
    "Nothing was saved, because a score, a student or the rubric has changed since the preview. Check the new preview, and confirm again.",
  "marks-invalid":
    "Give each criterion a score between 0 and its points, and keep the comment within 500 characters.",
  "column-exists": "This class already has a hand-marked column with this name. Choose another.",
  "weights-invalid": "Each weight must be between 0 and 100, and they must add up to 100.",
  "categories-invalid":
    "Give each category its own name of up to 80 characters, and put each piece of work into at most one category.",
  "already-assigned": "Some of these students already have this assignment. Edit that one instead.",
  "exam-source": "Nothing was saved, because an exam needs a reference solution that is withheld.",
  "time-limit-invalid":
    "Only a mission can have a time limit, and it needs an opening time. Set one, or leave the time limit empty.",
  "mission-not-open": "This mission has not opened yet.",
  "exam-over": "The exam has ended, so this work was not accepted.",
  "exam-missed": "The exam has ended, so you can no longer start it. Ask your instructor.",
  "exam-not-extended":
    "An exam cannot be extended by days. Open it under Assignments and give a student extra time.",
  "weights-not-merged":
    "Not saved. Somebody else has edited the weights too, and a category was added or removed, so the two edits cannot be merged. Reload the page, discard your changes, and make them again.",
  "sections-merged":
    "Not copied, because two sections with the same work would have one name. Give each its own name. You can delete a section’s assignments in the copy.",
  "section-unassigned":
    "Not saved. Somebody has removed this work from one of these sections. Reload the page to see the sections that still have it.",
  "exam-not-open": "This exam has not opened yet.",
  "exam-not-closed": "The results are shown once the exam has ended for everyone.",
  "exam-solutions-withheld":
    "This would show a solution of your exam, and your instructor has not released those.",
  "extra-time-over":
    "Nothing was saved, because this student’s time is over, or would be. Ask an instructor to change it.",
  "extra-time-unusable":
    "Nothing was saved, because this student has missed the exam or seen its solutions. Schedule a make-up first, and then give the extra time.",
  "key-unchanged":
    "Nothing was saved, because the course still has the key that these students drew. Correct it in the course and publish that first, or give full credit.",
  "key-already-counts":
    "Nothing was saved, because that is already the key. Change it, or give full credit.",
  "key-without-option":
    "Nothing was saved, because the question would have no right option. Tick at least one, in each wording that students had, or give full credit.",
  "key-not-a-number":
    "Nothing was saved, because the answer or the tolerance has no clear value. Type numbers such as 1500 or 0.25. The tolerance can also be a percentage of the answer, unless the unit is %.",
  "key-unknown-option":
    "Nothing was saved, because a ticked option does not belong to this question. Reload the page, and tick again.",
  "key-other-question":
    "Nothing was saved, because the course no longer has this question as the students saw it, or they could not have given its answer. Restore its wording, or give full credit.",
  "exam-title-invalid": "Give it a title of up to 100 characters.",
  "exam-tasks-invalid":
    "Add at least one task, and give each task at least one mission or question that this course has.",
  "exam-too-few-questions":
    "Nothing was saved, because a student would get the same question twice. Select more questions, or ask fewer.",
  "exam-too-many-tasks": "You can ask up to 100 questions and missions in all. Ask fewer.",
  "exam-sections-invalid": "Set one time for the whole class, or one time for each section.",
  "exam-closes-early":
    "The exam would close before its time limit has passed. Choose a later closing time, or leave it empty.",
  "exam-started":
    "Nothing was saved, because students already have work or scores here (removed students count too). You can drop a task, but you cannot change the tasks or remove those students’ section.",
  "exam-last-task": "At least one task has to count.",
  "exam-has-own-page": "Change this work on its own page. Open it under Assignments.",
  "exam-changed": "Your instructor has just changed the tasks. Start again.",
  "exam-task-missing":
    "You cannot start, because the course no longer has one of the tasks. Ask your instructor to replace or drop it.",
  "room-code-wrong": "This is not the room code. Ask your supervisor for it.",
  "make-up-past": "This make-up sitting would already be over. Choose a later time.",
  "make-up-not-joined": "This student has to join the class before they can get a make-up sitting.",
  "recording-not-yours":
    "This recording was not made on your variant of the mission with the standard cluster. Open the mission from your class and play it there.",
  "recording-too-long":
    "This attempt is longer than the server replays. Start over, and pause the cluster’s clock while you read.",
  "recording-conflict":
    "This attempt was continued in another tab or on another device. Reload the page.",
  "too-many-attempts":
    "You have started this mission 100 times, which is the limit. Ask your instructor.",
  "comment-invalid":
    "A message needs some text, and can have up to 4,000 characters. A comment on code also needs a line of its file.",
  "question-taken":
    "Somebody has just claimed, answered or closed this question. Reload the page to see who.",
  "question-without-run":
    "The site has no recording of this mission from you yet. Run a command, and then ask again.",
  "too-many-notes": "A class can have 500 notes. Delete one first.",
  "lti-platform-invalid":
    "Fill in every field except the audience. The three URLs must start with https:// or http://.",
  "lti-unregistered":
    "This LMS is not registered here. Ask this site’s admin to check its issuer, client ID and deployment ID.",
  "lti-expired": "This link has expired or was already used. Open it again from your course.",
  "lti-refused":
    "The message from your LMS could not be verified. Open the link again from your course; if that fails, tell this site’s admin.",
  "lti-role":
    "Your role in this course does not allow this. Ask the instructor to check your enrollment.",
  "lti-sign-in":
    "You seem to have an account here already, which has your e-mail address or has joined this class. Sign out of any other account, and sign in to that one. If your course does not open then, open its link again. If you still see this page, ask your instructor to make the link open in a new window.",
  "lti-joined-before":
    "If you have joined with the class code or an invitation, sign in to that account. Your course then gets the scores that you have earned.",
  "lti-other-account":
    "This browser is signed in to another account of this class, whose scores your course does not get. If that account is yours too, tell your instructor, who can match your two entries. Continuing signs it out.",
  "lti-whose-account":
    "This account has already joined the class. If it is yours, your course will get its scores.",
  "lti-not-connected":
    "This course is not set up yet. Ask your instructor to open this link first.",
  "lti-connected":
    "This course is already connected to a class. Disconnect it in that class’s settings first.",
  "lti-other-platform":
    "This class is already connected to a course in a different LMS. Choose another class, or disconnect that course first.",
  "lti-nothing-picked": "Nothing is selected. Go back and select at least one item.",
  "lti-registration-expired":
    "This registration link has expired or was already used. Create a new one under Classes → Register an LMS.",
  "lti-registration-misused":
    "This link only works when an LMS opens it. Paste it into the LMS’s form for dynamic registration.",
  "lti-registration-failed":
    "The registration failed. Check that this site’s server can reach the LMS, then try again with a new registration link.",
  "lti-no-service":
    "The LMS does not offer this service to the class. Turn it on in the LMS, then open Reconcile from the course again.",
  "lti-grades-changed":
    "Nothing was replaced, because the list of grades has changed. Reload the page, and check it again.",
  "lti-unreachable": "The LMS did not answer, or refused the request. Try again later.",
};

export const zh: typeof en = {
  "class-archived": "这个班级已归档，不能再修改。教师可以在班级设置中恢复它。",
  "work-unfinished":
    "班级尚未归档。归档时，除免做的以外所有作业都计入总分。以下作业尚未计入总分、未评分或成绩未定，将记为：",
  "deletion-during-exam": "这个账号参加的一场考试还没有结束，考试关闭后才能删除。",
  "deletion-during-grading":
    "这个账号交给班级的作业还在评分。请过几分钟再试，以便班级保留这项成绩。",
  "class-active": "请先归档，再删除班级。",
  "class-closed": "这个班级已不再接收新学生，请联系老师。",
  "code-unknown": "班级码有误或已失效。请检查输入，或向老师索取新的。",
  "section-unknown": "请从列表中选择你的分班。如果找不到，请联系老师。",
  "nobody-chosen": "还没有选择任何学生，未做任何改动。",
  "match-outdated": "这名学生或这条名单记录刚被别人改动过，请重新核对。",
  "match-taken":
    "这条名单记录已属于另一个账号。如果两个账号是同一名学生的，请让学生在设置里删除那个账号，再进行匹配。该账号的成绩仍会保留在班级里。",
  "match-twice": "有两名学生选了同一条名单记录，未做任何改动。请只保留一名。",
  "match-conflict":
    "这个账号和名单记录在同一场考试或同一份习题中各有作答。学生用班级码加入后，教师可以在“成员”中点“手动匹配”，选择按哪一份计分。",
  "nobody-to-erase": "账号和班级名单里都没有这个邮箱，请检查拼写。",
  "member-exists": "本班已有成员使用这个邮箱或学号。",
  "last-instructor": "班级至少要有一名教师。请先添加协同教师，或将班级归档。",
  "roster-unreadable":
    "无法读取这个文件。请在 Excel 或 WPS 中选择“另存为”，格式选 .xlsx 或 CSV，并且不要设置密码。",
  "roster-empty": "文件里没有学生，请确认导出的是正确的工作表。",
  "roster-too-large": "文件最多 10,000 行、2 MB，请拆成几个文件导入，或只把名单复制到新文件中。",
  "roster-too-complex":
    "读取这个文件耗时太长或占用内存太多。请只把名单复制到新的工作簿中，或另存为 CSV。",
  "due-invalid": "班级所在时区没有这个时间。请检查年份，或换一个时间。",
  "extension-early": "延期后的时间必须晚于作业的截止时间。",
  "extension-after-answers":
    "这名学生已经看过答案，延期后就能照抄得分，所以不能延期。可以为其改分或设为免做。",
  "opens-late": "开放时间必须早于截止时间，请修改其中一个。",
  "nothing-chosen": "请至少选择一项作业。",
  "score-invalid": "分数须在 0 到这项作业的满分之间。",
  "scores-would-change": "这项修改会改变已有的成绩，因此尚未保存。",
  "reason-invalid": "请填写原因（不超过 500 字）。",
  "rubric-invalid":
    "评分标准须有 1 到 8 个评分点，名称不能重复且不超过 80 字；分值须为正整数，合计不超过 1,000 分。",
  "edit-conflict": "未保存：同一项内容已被他人修改，现在是：",
  "rubric-changed": "评分标准已被修改，这个分数没有保存。请刷新页面。",
  "marks-without-students": "看不出这些分数属于哪些学生。请带上表头为“学号”“邮箱”或“姓名”的一列。",
  "marks-changed":
    "预览之后，分数、学生或评分标准有过改动，因此没有保存。请核对新的预览，再次确认。",
  "marks-invalid": "每个评分点的分数须在 0 到其分值之间，评语不能超过 500 字。",
  "column-exists": "本班已有同名的手动评分项，请换一个名称。",
  "weights-invalid": "每个权重须在 0 到 100 之间，且合计为 100。",
  "categories-invalid": "类别名称不能为空、不能重复，且不超过 80 字；每项作业最多属于一个类别。",
  "already-assigned": "其中部分学生已经有这项作业了，请直接编辑已有的作业。",
  "exam-source": "没有保存，因为有考试需要一份暂不公开的参考实现。",
  "time-limit-invalid": "只有任务可以限时，而且必须设置开放时间。请填写开放时间，或把限时留空。",
  "mission-not-open": "这个任务还没有开放。",
  "exam-over": "考试已经结束，这部分操作没有被接收。",
  "exam-missed": "考试已结束，不能再开始作答。请联系老师。",
  "exam-not-extended": "考试不能按天延期。请在“作业”中打开这场考试，为学生单独延时。",
  "weights-not-merged":
    "未保存：其他人也修改了权重，而且有类别被添加或删除，两边的修改无法合并。请刷新页面，放弃未保存的修改后重新填写。",
  "sections-merged":
    "没有复制：两个有相同作业的分班不能同名。请给它们取不同的名称，不需要的作业可以复制后再删除。",
  "section-unassigned":
    "未保存：有人已从其中一个分班移除了这项作业。请刷新页面，查看哪些分班还有它。",
  "exam-not-open": "考试尚未开始。",
  "exam-not-closed": "所有人的考试都结束后，才能查看结果。",
  "exam-solutions-withheld": "这部分内容涉及你所参加考试的答案，老师还没有公布。",
  "extra-time-over": "没有保存：这名学生的作答时间已经结束，或修改后会立即结束。请联系教师处理。",
  "extra-time-unusable":
    "没有保存：这名学生已经缺考，或者已经看过答案。请先安排补考，再延长作答时间。",
  "key-unchanged":
    "没有保存：课程里的答案与学生抽题时相同。请先在课程中改正答案并发布，或改为统一给满分。",
  "key-already-counts": "没有保存：答案本来就是这样。请修改答案，或改为统一给满分。",
  "key-without-option":
    "没有保存：这道题会没有正确选项。请至少勾选一项（题面有多个版本时，每个版本都要勾选），或改为统一给满分。",
  "key-not-a-number":
    "没有保存：答案或允许误差的数值不明确。请输入 1500、0.25 这样的数，如果单位不是 %，允许误差也可以写成答案的百分比。",
  "key-unknown-option": "没有保存：勾选的选项不属于这道题。请刷新页面后重新勾选。",
  "key-other-question":
    "没有保存：课程里的这道题已与学生看到的不同，或他们当时无法选出现在的正确答案。请恢复原来的题面，或改为统一给满分。",
  "exam-title-invalid": "请填写名称，最多 100 个字符。",
  "exam-tasks-invalid": "至少要有一道题，每道题的题库里至少要有一个本课程现有的任务或问题。",
  "exam-too-few-questions": "没有保存：题目不够，学生会抽到重复的题。请多选几道题，或减少抽题数。",
  "exam-too-many-tasks": "最多只能出 100 道题，请减少抽题数。",
  "exam-sections-invalid": "请为全班设置一个时间，或为每个分班各设置一个时间。",
  "exam-closes-early": "从开放到关闭的时间短于考试时长。请推迟关闭时间，或把它留空。",
  "exam-started":
    "没有保存：已有学生（含已移除的学生）开始作答或已有成绩。你可以作废某道题，但不能修改题目，也不能移除这些学生的分班。",
  "exam-last-task": "至少要保留一道计分的题目。",
  "exam-has-own-page": "请在“作业”中打开它，在它自己的页面上修改。",
  "exam-changed": "老师刚刚修改了题目，请重新开始。",
  "exam-task-missing": "无法开始作答：有一道题已不在课程中。请老师替换或作废这道题。",
  "room-code-wrong": "考场码不正确，请询问监考老师。",
  "make-up-past": "按这个时间，补考已经结束。请选择更晚的时间。",
  "make-up-not-joined": "这名学生加入班级后，才能为其安排补考。",
  "recording-not-yours":
    "这份记录不是在你的任务变体和标准集群上录制的。请从班级页面打开任务，在那里完成。",
  "recording-too-long": "这次尝试超过了服务器能重放的时长。请重新开始，阅读时可以暂停集群的时钟。",
  "recording-conflict": "这次尝试已在另一个标签页或另一台设备上继续，请刷新页面。",
  "too-many-attempts": "这个任务你已经开始了 100 次，达到了上限。请联系老师。",
  "comment-invalid": "消息不能为空，且不能超过 4,000 字。批注代码时，还要选择文件中存在的行。",
  "question-taken": "这个问题刚被别人认领、回复或关闭了。刷新页面可以看到是谁。",
  "question-without-run": "本站还没有你做这个任务的记录。请先运行一条命令，再提问。",
  "too-many-notes": "每个班级最多有 500 条教师提示，请先删除一条。",
  "lti-platform-invalid": "除令牌受众外，其余字段都要填写；三个地址须以 https:// 或 http:// 开头。",
  "lti-unregistered": "本站尚未登记这个教学平台。请管理员核对 Issuer、客户端 ID 和部署 ID。",
  "lti-expired": "链接已过期或已被使用，请回到课程重新打开。",
  "lti-refused": "无法验证教学平台发来的消息。请回到课程重新打开；仍然失败的话，请联系本站管理员。",
  "lti-role": "你在这门课程中的角色无权执行此操作，请老师检查选课信息。",
  "lti-sign-in":
    "你似乎已有本站账号：它使用了你的邮箱，或者已经加入本班。请先退出其他账号，再登录那个账号。如果登录后没有进入课程，请重新打开链接。如果仍然看到本页，请老师把链接设为在新窗口中打开。",
  "lti-joined-before":
    "如果你用班级码或邀请加入过，请登录那个账号。这样，你已有的成绩才会同步到课程。",
  "lti-other-account":
    "这个浏览器登录着本班的另一个账号，它的成绩不会同步到课程。如果那个账号也是你的，请告诉老师，由老师合并两条记录。继续后，那个账号会退出登录。",
  "lti-whose-account": "这个账号已经加入本班。如果它是你的，它的成绩就会同步到课程。",
  "lti-not-connected": "这门课程还没有完成设置，请老师先打开一次这个链接。",
  "lti-connected": "这门课程已连接到某个班级，请先在该班级的设置里断开。",
  "lti-other-platform": "这个班级已连接另一个教学平台的课程。请换一个班级，或先断开那门课程。",
  "lti-nothing-picked": "还没有选择内容。请返回，至少选择一项。",
  "lti-registration-expired": "登记链接已过期或已被使用。请到“班级 → 登记教学平台”重新生成。",
  "lti-registration-misused": "这个链接须由教学平台打开。请把它粘贴到平台的动态注册表单里。",
  "lti-registration-failed": "登记失败。请确认本站服务器能访问教学平台，再用新的登记链接重试。",
  "lti-no-service": "教学平台没有向本班开放这项服务。请在平台中启用，再从课程里重新打开本站。",
  "lti-grades-changed": "成绩列表已有变化，因此没有替换任何成绩。请刷新页面后重新核对。",
  "lti-unreachable": "教学平台没有响应或拒绝了请求，请稍后重试。",
};

export const status = {
  "class-archived": 409,
  "work-unfinished": 409,
  "deletion-during-exam": 409,
  "deletion-during-grading": 409,
  "class-active": 409,
  "class-closed": 403,
  "code-unknown": 404,
  "section-unknown": 422,
  "nobody-chosen": 422,
  "match-outdated": 409,
  "match-taken": 409,
  "match-twice": 422,
  "match-conflict": 409,
  "nobody-to-erase": 404,
  "member-exists": 409,
  "last-instructor": 409,
  "roster-unreadable": 422,
  "roster-empty": 422,
  "roster-too-large": 413,
  "roster-too-complex": 413,
  "due-invalid": 422,
  "extension-early": 422,
  "extension-after-answers": 409,
  "opens-late": 422,
  "nothing-chosen": 422,
  "score-invalid": 422,
  "scores-would-change": 409,
  "reason-invalid": 422,
  "rubric-invalid": 422,
  "edit-conflict": 409,
  "rubric-changed": 409,
  "marks-without-students": 422,
  "marks-changed": 409,
  "marks-invalid": 422,
  "column-exists": 409,
  "weights-invalid": 422,
  "categories-invalid": 422,
  "already-assigned": 409,
  "exam-source": 409,
  "time-limit-invalid": 422,
  "mission-not-open": 403,
  "exam-over": 403,
  "exam-missed": 403,
  "exam-not-extended": 422,
  "weights-not-merged": 409,
  "sections-merged": 422,
  "section-unassigned": 404,
  "exam-not-open": 403,
  "exam-not-closed": 403,
  "exam-solutions-withheld": 403,
  "extra-time-over": 403,
  "extra-time-unusable": 409,
  "key-unchanged": 409,
  "key-already-counts": 409,
  "key-without-option": 422,
  "key-not-a-number": 422,
  "key-unknown-option": 409,
  "key-other-question": 409,
  "exam-title-invalid": 422,
  "exam-tasks-invalid": 422,
  "exam-too-few-questions": 422,
  "exam-too-many-tasks": 422,
  "exam-sections-invalid": 422,
  "exam-closes-early": 422,
  "exam-started": 409,
  "exam-last-task": 409,
  "exam-has-own-page": 422,
  "exam-changed": 409,
  "exam-task-missing": 409,
  "room-code-wrong": 422,
  "make-up-past": 422,
  "make-up-not-joined": 409,
  "recording-not-yours": 422,
  "recording-too-long": 422,
  "recording-conflict": 409,
  "too-many-attempts": 409,
  "comment-invalid": 422,
  "question-taken": 409,
  "question-without-run": 409,
  "too-many-notes": 409,
  "lti-platform-invalid": 422,
  "lti-unregistered": 403,
  "lti-expired": 401,
  "lti-refused": 401,
  "lti-role": 403,
  "lti-sign-in": 409,
  "lti-joined-before": 409,
  "lti-other-account": 409,
  "lti-whose-account": 409,
  "lti-not-connected": 409,
  "lti-connected": 409,
  "lti-other-platform": 409,
  "lti-nothing-picked": 422,
  "lti-registration-expired": 401,
  "lti-registration-misused": 422,
  "lti-registration-failed": 502,
  "lti-no-service": 409,
  "lti-grades-changed": 409,
  "lti-unreachable": 502,
};
