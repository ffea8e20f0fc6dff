BEGIN TRANSACTION;
CREATE TABLE countersign_event (
	number INTEGER NOT NULL, 
	record VARCHAR(253) NOT NULL, 
	digest VARCHAR(64) NOT NULL, 
	time DATETIME NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (number), 
	CONSTRAINT uq_countersign_event UNIQUE (record, digest)
);
INSERT INTO "countersign_event" VALUES(1,'232f63cf-d306-4ad7-865d-d5e1bdd03ea6','1fb83b607443325b9d48a965','2027-01-04 17:25:25.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-04T17:25:25.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'232f63cf-d306-4ad7-865d-d5e1bdd03ea6','ec890e7ca99eed66e007b515','2027-01-04 17:25:25.091658','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2027-01-04T17:25:25.091658Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'232f63cf-d306-4ad7-865d-d5e1bdd03ea6','45b7ac088928e32c235e8098','2027-01-04 17:25:25.840252','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:25:25.840252Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(4,'232f63cf-d306-4ad7-865d-d5e1bdd03ea6','3f0b882a60a178d0d5be0db5','2027-01-04 17:25:25.981946','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 120 ms", "status": "success", "time": "2027-01-04T17:25:25.981946Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'1f7ed04d-463b-4672-947e-4b6437589ea4','9ac0434b2687324f5d772670','2027-01-04 17:25:26.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-04T17:25:26.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(6,'1f7ed04d-463b-4672-947e-4b6437589ea4','2353c34179e40a16cdbc38d6','2027-01-04 17:25:26.821505','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:25:26.821505Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(7,'1f7ed04d-463b-4672-947e-4b6437589ea4','7e64ba96437deabd3e29529c','2027-01-04 17:25:27.549991','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:25:27.549991Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(8,'1f7ed04d-463b-4672-947e-4b6437589ea4','ea5b33ce1faba20b350340f3','2027-01-04 17:25:27.589623','{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-04T17:25:27.589623Z", "title": "Failed", "type": "exec"}');
CREATE TABLE countersign_execution (
	id VARCHAR(253) NOT NULL, 
	finished_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	operation TEXT NOT NULL, 
	playbook TEXT, 
	anomaly TEXT, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_execution" VALUES('232f63cf-d306-4ad7-865d-d5e1bdd03ea6','2027-01-04 17:25:25.975714','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.12, "finishedAt": "2027-01-04T17:25:25.975714Z", "id": "232f63cf-d306-4ad7-865d-d5e1bdd03ea6", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('1f7ed04d-463b-4672-947e-4b6437589ea4','2027-01-04 17:25:27.588062','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.026, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-04T17:25:27.588062Z", "id": "1f7ed04d-463b-4672-947e-4b6437589ea4", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','232f63cf-d306-4ad7-865d-d5e1bdd03ea6');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','1f7ed04d-463b-4672-947e-4b6437589ea4');
CREATE TABLE countersign_knowledge (
	number INTEGER NOT NULL, 
	id VARCHAR(253) NOT NULL, 
	created_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	category TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (number), 
	UNIQUE (id)
);
INSERT INTO "countersign_knowledge" VALUES(1,'232f63cf-d306-4ad7-865d-d5e1bdd03ea6','2027-01-04 17:25:25.983163','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (232f63cf-d306-4ad7-865d-d5e1bdd03ea6)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:25Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-04T17:25:25.983163Z", "createdBy": "approval_execution", "id": "232f63cf-d306-4ad7-865d-d5e1bdd03ea6", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'5479452a-7031-438b-b0c5-dbe8081aa6f4','2027-01-04 17:25:26.019819','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-04T17:25:26.019819Z", "createdBy": "approval_execution", "id": "5479452a-7031-438b-b0c5-dbe8081aa6f4", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'1f7ed04d-463b-4672-947e-4b6437589ea4','2027-01-04 17:25:27.590185','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: sqlite/failed (1f7ed04d-463b-4672-947e-4b6437589ea4)\n- **Outcome**: Change: None (at 2027-01-04T17:25:27Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-04T17:25:27.590185Z", "createdBy": "approval_execution", "id": "1f7ed04d-463b-4672-947e-4b6437589ea4", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
CREATE TABLE countersign_knowledge_tag (
	tag TEXT NOT NULL, 
	entry INTEGER NOT NULL, 
	PRIMARY KEY (tag, entry), 
	FOREIGN KEY(entry) REFERENCES countersign_knowledge (number) ON DELETE CASCADE
);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',1);
INSERT INTO "countersign_knowledge_tag" VALUES('success',1);
INSERT INTO "countersign_knowledge_tag" VALUES('memory',1);
INSERT INTO "countersign_knowledge_tag" VALUES('execution',1);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',2);
INSERT INTO "countersign_knowledge_tag" VALUES('success',2);
INSERT INTO "countersign_knowledge_tag" VALUES('memory',2);
INSERT INTO "countersign_knowledge_tag" VALUES('incident',2);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',3);
INSERT INTO "countersign_knowledge_tag" VALUES('failure',3);
INSERT INTO "countersign_knowledge_tag" VALUES('general',3);
INSERT INTO "countersign_knowledge_tag" VALUES('execution',3);
INSERT INTO "countersign_knowledge_tag" VALUES('execution_failed',3);
CREATE TABLE countersign_knowledge_term (
	term TEXT NOT NULL, 
	entry INTEGER NOT NULL, 
	weight SMALLINT NOT NULL, 
	PRIMARY KEY (term, entry), 
	FOREIGN KEY(entry) REFERENCES countersign_knowledge (number) ON DELETE CASCADE
);
INSERT INTO "countersign_knowledge_term" VALUES('01',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('03',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('04',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('04t17',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('17',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('2027',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('232',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('232f63cf',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('25',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('25z',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('306',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('4ad7',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('63',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('865',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('865d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ad',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('appli',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('bdd',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('cf',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('check',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d306',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d5e1bdd03ea6',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ea',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('grow',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('health',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('healthy',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('human',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('inc',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('incident',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('is',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('kill',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kub',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubepodoomkill',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('mad',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('memory',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('only',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('oom',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('outcom',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('pod',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('readiness',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('restart',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('result',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('t',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('the',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('was',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('web',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('z',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('不足',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('體不',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('4',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('at',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('began',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('by',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('description',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('effectiveness',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('human',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('id',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('inc',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('incident',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('it',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kill',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kub',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubepodoomkill',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('memory',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('oom',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('pod',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('repair',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('resolv',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('restart',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('web',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('what',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('不足',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('體不',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('01',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('04',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('04t17',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('17',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('1f7ed04d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('2',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('2027',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('25',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('27',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('27z',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('463',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('463b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4672',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4b6437589ea4',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('6437589',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('947',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('947e',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('and',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('ea',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('ed',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('fail',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('failur',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('general',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('human',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('inject',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('non',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('noth',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('outcom',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('reject',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('replica',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('request',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('result',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('sal',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('scal',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('server',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('t',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('the',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('was',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('z',3,1);
CREATE TABLE countersign_occurrence (
	id VARCHAR(253) NOT NULL, 
	anomaly TEXT NOT NULL, 
	namespace TEXT NOT NULL, 
	at DATETIME NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_occurrence" VALUES('5479452a-7031-438b-b0c5-dbe8081aa6f4','KubePodOOMKilled/9ea1363f15d4','sqlite','2027-01-04 17:25:24.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('49d242ef-030a-4121-a51d-dec8b57be240','2027-01-04 17:25:29.084225','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:28Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-04T17:25:29Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:28Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:29Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"540","uid":"49d242ef-030a-4121-a51d-dec8b57be240"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:450a346889ed42210447d81139bb95c7de38ce86fc7bd15dcaafcb968854a80b","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:28.360882Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:28.360882Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:29.084225Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:450a346889ed42210447d81139bb95c7de38ce86fc7bd15dcaafcb968854a80b","plannedAt":"2027-01-04T17:25:28.360882Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"232f63cf-d306-4ad7-865d-d5e1bdd03ea6","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"517","uid":"bf58b5c6-4b7c-4a5d-a492-94c3e448d5ee"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-04T17:25:28.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas","status":"success","time":"2027-01-04T17:25:28.360882Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-04T17:25:29.084225Z","title":"Denied","type":"decide"}],"uid":"49d242ef-030a-4121-a51d-dec8b57be240"}}');
INSERT INTO "countersign_request" VALUES('1f7ed04d-463b-4672-947e-4b6437589ea4','2027-01-04 17:25:27.589623','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:26Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-04T17:25:27Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:26Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:27Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"533","uid":"1f7ed04d-463b-4672-947e-4b6437589ea4"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:92a5fa6adaea94a9b732353cc90aa4b16e0d1971dd04d6b10c21126eb26cbc3c","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-04T17:25:27.549991Z","attempts":[{"error":"injected","finishedAt":"2027-01-04T17:25:27.588062Z","startedAt":"2027-01-04T17:25:27.561784Z","transient":false}],"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:26.821505Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:27.549991Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:27.589623Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-04T17:25:27.589623Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-04T17:25:27.603911Z","message":"table countersign_knowledge, id 1f7ed04d-463b-4672-947e-4b6437589ea4","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-04T17:25:27.603911Z","state":"Done"}},"knowledge":{"entry":"1f7ed04d-463b-4672-947e-4b6437589ea4","location":"table countersign_knowledge, id 1f7ed04d-463b-4672-947e-4b6437589ea4","store":"sql"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-04T17:25:27.589623Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:92a5fa6adaea94a9b732353cc90aa4b16e0d1971dd04d6b10c21126eb26cbc3c","plannedAt":"2027-01-04T17:25:26.821505Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"480","uid":"dd54bc7d-d6df-4924-8728-6fe97d2367ae"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":26,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"steps":[{"changed":false,"message":"The API server rejected the change: injected","outcome":"Failed","target":"Deployment/cart"}],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-04T17:25:26.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas","status":"success","time":"2027-01-04T17:25:26.821505Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-04T17:25:27.549991Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-04T17:25:27.589623Z","title":"Failed","type":"exec"}],"uid":"1f7ed04d-463b-4672-947e-4b6437589ea4","workloads":[{"baseline":{"at":"2027-01-04T17:25:27.562842Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/cart","ready":1,"readyChanges":[]}]}}');
INSERT INTO "countersign_request" VALUES('232f63cf-d306-4ad7-865d-d5e1bdd03ea6','2027-01-04 17:25:25.981946','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:25Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-04T17:25:25Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:25Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:26Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"524","uid":"232f63cf-d306-4ad7-865d-d5e1bdd03ea6"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:d8c954890223f43814f862f5def6b1f027f67cdfd1d673ff053cdbefbc5e73df","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-04T17:25:25.840252Z","attempts":[{"finishedAt":"2027-01-04T17:25:25.975714Z","startedAt":"2027-01-04T17:25:25.855243Z"}],"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:25.091658Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:25.840252Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:25.981946Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-04T17:25:25.981946Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-04T17:25:25.981946Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-04T17:25:26.052343Z","message":"table countersign_knowledge, id 232f63cf-d306-4ad7-865d-d5e1bdd03ea6","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-04T17:25:26.036521Z","state":"Done"},"knowledge":{"since":"2027-01-04T17:25:26.005834Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2027-01-04T17:25:26.052343Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2027-01-04T17:25:26.046427Z","state":"Done"}},"knowledge":{"entry":"232f63cf-d306-4ad7-865d-d5e1bdd03ea6","location":"table countersign_knowledge, id 232f63cf-d306-4ad7-865d-d5e1bdd03ea6","store":"sql"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-04T17:25:25.981946Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:d8c954890223f43814f862f5def6b1f027f67cdfd1d673ff053cdbefbc5e73df","plannedAt":"2027-01-04T17:25:25.091658Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"479","uid":"bf58b5c6-4b7c-4a5d-a492-94c3e448d5ee"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":120,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[{"changed":true,"message":"1 of 1 replicas are available","outcome":"Succeeded","target":"Deployment/web"}],"workloads":[{"desired":1,"name":"Deployment sqlite/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-04T17:25:25.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2027-01-04T17:25:25.091658Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-04T17:25:25.840252Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 120 ms","status":"success","time":"2027-01-04T17:25:25.981946Z","title":"Executed","type":"exec"}],"uid":"232f63cf-d306-4ad7-865d-d5e1bdd03ea6","workloads":[{"baseline":{"at":"2027-01-04T17:25:25.865894Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/web","ready":1,"readyChanges":[]}]}}');
CREATE TABLE countersign_schema (
	version_num VARCHAR(32) NOT NULL, 
	CONSTRAINT countersign_schema_pkc PRIMARY KEY (version_num)
);
INSERT INTO "countersign_schema" VALUES('0002');
CREATE TABLE countersign_vocabulary (
	term TEXT NOT NULL, 
	PRIMARY KEY (term)
);
INSERT INTO "countersign_vocabulary" VALUES('01');
INSERT INTO "countersign_vocabulary" VALUES('03');
INSERT INTO "countersign_vocabulary" VALUES('04');
INSERT INTO "countersign_vocabulary" VALUES('04t17');
INSERT INTO "countersign_vocabulary" VALUES('1');
INSERT INTO "countersign_vocabulary" VALUES('17');
INSERT INTO "countersign_vocabulary" VALUES('2027');
INSERT INTO "countersign_vocabulary" VALUES('232');
INSERT INTO "countersign_vocabulary" VALUES('232f63cf');
INSERT INTO "countersign_vocabulary" VALUES('25');
INSERT INTO "countersign_vocabulary" VALUES('25z');
INSERT INTO "countersign_vocabulary" VALUES('306');
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('4ad7');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('6');
INSERT INTO "countersign_vocabulary" VALUES('63');
INSERT INTO "countersign_vocabulary" VALUES('7');
INSERT INTO "countersign_vocabulary" VALUES('865');
INSERT INTO "countersign_vocabulary" VALUES('865d');
INSERT INTO "countersign_vocabulary" VALUES('ad');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('appli');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('bdd');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('cf');
INSERT INTO "countersign_vocabulary" VALUES('chang');
INSERT INTO "countersign_vocabulary" VALUES('check');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('d306');
INSERT INTO "countersign_vocabulary" VALUES('d5e1bdd03ea6');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('e');
INSERT INTO "countersign_vocabulary" VALUES('ea');
INSERT INTO "countersign_vocabulary" VALUES('execution');
INSERT INTO "countersign_vocabulary" VALUES('f');
INSERT INTO "countersign_vocabulary" VALUES('grow');
INSERT INTO "countersign_vocabulary" VALUES('health');
INSERT INTO "countersign_vocabulary" VALUES('healthy');
INSERT INTO "countersign_vocabulary" VALUES('human');
INSERT INTO "countersign_vocabulary" VALUES('id');
INSERT INTO "countersign_vocabulary" VALUES('inc');
INSERT INTO "countersign_vocabulary" VALUES('incident');
INSERT INTO "countersign_vocabulary" VALUES('is');
INSERT INTO "countersign_vocabulary" VALUES('kill');
INSERT INTO "countersign_vocabulary" VALUES('kub');
INSERT INTO "countersign_vocabulary" VALUES('kubectl');
INSERT INTO "countersign_vocabulary" VALUES('kubepodoomkill');
INSERT INTO "countersign_vocabulary" VALUES('level');
INSERT INTO "countersign_vocabulary" VALUES('mad');
INSERT INTO "countersign_vocabulary" VALUES('manually');
INSERT INTO "countersign_vocabulary" VALUES('medium');
INSERT INTO "countersign_vocabulary" VALUES('memory');
INSERT INTO "countersign_vocabulary" VALUES('nam');
INSERT INTO "countersign_vocabulary" VALUES('only');
INSERT INTO "countersign_vocabulary" VALUES('oom');
INSERT INTO "countersign_vocabulary" VALUES('outcom');
INSERT INTO "countersign_vocabulary" VALUES('path');
INSERT INTO "countersign_vocabulary" VALUES('pod');
INSERT INTO "countersign_vocabulary" VALUES('readiness');
INSERT INTO "countersign_vocabulary" VALUES('repair');
INSERT INTO "countersign_vocabulary" VALUES('restart');
INSERT INTO "countersign_vocabulary" VALUES('result');
INSERT INTO "countersign_vocabulary" VALUES('risk');
INSERT INTO "countersign_vocabulary" VALUES('rollout');
INSERT INTO "countersign_vocabulary" VALUES('sqlit');
INSERT INTO "countersign_vocabulary" VALUES('success');
INSERT INTO "countersign_vocabulary" VALUES('t');
INSERT INTO "countersign_vocabulary" VALUES('the');
INSERT INTO "countersign_vocabulary" VALUES('was');
INSERT INTO "countersign_vocabulary" VALUES('web');
INSERT INTO "countersign_vocabulary" VALUES('z');
INSERT INTO "countersign_vocabulary" VALUES('不足');
INSERT INTO "countersign_vocabulary" VALUES('憶體');
INSERT INTO "countersign_vocabulary" VALUES('記憶');
INSERT INTO "countersign_vocabulary" VALUES('體不');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('1f7ed04d');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('27');
INSERT INTO "countersign_vocabulary" VALUES('27z');
INSERT INTO "countersign_vocabulary" VALUES('463');
INSERT INTO "countersign_vocabulary" VALUES('463b');
INSERT INTO "countersign_vocabulary" VALUES('4672');
INSERT INTO "countersign_vocabulary" VALUES('4b6437589ea4');
INSERT INTO "countersign_vocabulary" VALUES('6437589');
INSERT INTO "countersign_vocabulary" VALUES('947');
INSERT INTO "countersign_vocabulary" VALUES('947e');
INSERT INTO "countersign_vocabulary" VALUES('and');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('ed');
INSERT INTO "countersign_vocabulary" VALUES('fail');
INSERT INTO "countersign_vocabulary" VALUES('failur');
INSERT INTO "countersign_vocabulary" VALUES('general');
INSERT INTO "countersign_vocabulary" VALUES('inject');
INSERT INTO "countersign_vocabulary" VALUES('non');
INSERT INTO "countersign_vocabulary" VALUES('noth');
INSERT INTO "countersign_vocabulary" VALUES('reject');
INSERT INTO "countersign_vocabulary" VALUES('replica');
INSERT INTO "countersign_vocabulary" VALUES('request');
INSERT INTO "countersign_vocabulary" VALUES('sal');
INSERT INTO "countersign_vocabulary" VALUES('scal');
INSERT INTO "countersign_vocabulary" VALUES('server');
CREATE INDEX ix_countersign_knowledge_created_at ON countersign_knowledge (created_at);
CREATE INDEX ix_countersign_knowledge_tag_entry ON countersign_knowledge_tag (entry);
CREATE INDEX ix_countersign_knowledge_term_entry ON countersign_knowledge_term (entry);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_finished_at ON countersign_execution (finished_at);
CREATE INDEX ix_countersign_execution_anomaly ON countersign_execution (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
COMMIT;
