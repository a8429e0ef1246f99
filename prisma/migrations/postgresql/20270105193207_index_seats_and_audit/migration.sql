-- CreateIndex
CREATE INDEX "AuditEntry_action_targetId_idx" ON "AuditEntry"("action", "targetId");

-- CreateIndex
CREATE INDEX "ClassMember_classId_id_idx" ON "ClassMember"("classId", "id");
