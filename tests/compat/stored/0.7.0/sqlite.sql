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
INSERT INTO "countersign_event" VALUES(1,'7c4c7e48-a907-47ba-a85f-7a880063a6bd','1815a3a2fbc2f8a55ad0d906','2027-01-01 09:00:06.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-01T09:00:06.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'7c4c7e48-a907-47ba-a85f-7a880063a6bd','b591f0490fe5623693b356f6','2027-01-01 09:00:06.747637','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2027-01-01T09:00:06.747637Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'7c4c7e48-a907-47ba-a85f-7a880063a6bd','220080730d26493fbb9515d9','2027-01-01 09:00:09.262474','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:00:09.262474Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(4,'7c4c7e48-a907-47ba-a85f-7a880063a6bd','dc34134eb20fa19398d65884','2027-01-01 09:00:09.828835','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 468 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:00:09.828835Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'b39e7eec-76f7-45da-9c74-72bfb0c76d25','e6d1a92dd21ee29beeffd53d','2027-01-01 09:00:12.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:00:12.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(6,'b39e7eec-76f7-45da-9c74-72bfb0c76d25','a44b46ce71053b3e73502d69','2027-01-01 09:00:12.712260','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:00:12.712260Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(7,'b39e7eec-76f7-45da-9c74-72bfb0c76d25','5f99a919950cd441e816b645','2027-01-01 09:00:14.145774','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:00:14.145774Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(8,'b39e7eec-76f7-45da-9c74-72bfb0c76d25','223f38081740110dfe44a9a1','2027-01-01 09:00:14.274203','{"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:00:14.274203Z", "title": "Failed", "type": "exec"}');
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
INSERT INTO "countersign_execution" VALUES('7c4c7e48-a907-47ba-a85f-7a880063a6bd','2027-01-01 09:00:09.825967','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.468, "finishedAt": "2027-01-01T09:00:09.825967Z", "id": "7c4c7e48-a907-47ba-a85f-7a880063a6bd", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('b39e7eec-76f7-45da-9c74-72bfb0c76d25','2027-01-01 09:00:14.273111','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.098, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:00:14.273111Z", "id": "b39e7eec-76f7-45da-9c74-72bfb0c76d25", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','7c4c7e48-a907-47ba-a85f-7a880063a6bd');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','b39e7eec-76f7-45da-9c74-72bfb0c76d25');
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
INSERT INTO "countersign_knowledge" VALUES(1,'7c4c7e48-a907-47ba-a85f-7a880063a6bd','2027-01-01 09:00:09.841299','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (7c4c7e48-a907-47ba-a85f-7a880063a6bd)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-01T09:00:09.841299Z", "createdBy": "approval_execution", "id": "7c4c7e48-a907-47ba-a85f-7a880063a6bd", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'bd066fc9-8257-454a-884f-d70adba20dd3','2027-01-01 09:00:10.009536','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:00:10.009536Z", "createdBy": "approval_execution", "id": "bd066fc9-8257-454a-884f-d70adba20dd3", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'b39e7eec-76f7-45da-9c74-72bfb0c76d25','2027-01-01 09:00:14.275757','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: sqlite/failed (b39e7eec-76f7-45da-9c74-72bfb0c76d25)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:00:14.275757Z", "createdBy": "approval_execution", "id": "b39e7eec-76f7-45da-9c74-72bfb0c76d25", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
INSERT INTO "countersign_knowledge_term" VALUES('1',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('4',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('47',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('47ba',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('48',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7a880063a6bd',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7c4c7e48',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('85',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('880063',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('907',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a85f',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a907',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('are',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('availabl',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ba',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('bd',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('check',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('don',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('grow',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('human',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('inc',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('incident',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('kill',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kub',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubepodoomkill',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('link',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('memory',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('not',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('of',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('only',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('oom',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('path',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('pod',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('readiness',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('replica',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('restart',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('result',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('servic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('was',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('web',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('不足',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('體不',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('4',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',2,1);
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
INSERT INTO "countersign_knowledge_term" VALUES('link',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('memory',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('not',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('oom',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('pod',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('repair',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('resolv',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('restart',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('servic',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('web',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('what',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('不足',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('體不',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('0',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('2',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('25',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('39',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('45',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('45da',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('72',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('72bfb0c76d25',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('74',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('76',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('76f7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9c74',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('action',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b39e7eec',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('bfb',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('caus',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('da',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('eec',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('fail',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('failur',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('general',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('human',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('incident',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('inject',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('link',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('nam',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('non',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('not',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('noth',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('reject',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('replica',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('result',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('sal',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('scal',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('server',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('servic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('the',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('was',3,1);
CREATE TABLE countersign_occurrence (
	id VARCHAR(253) NOT NULL, 
	anomaly TEXT NOT NULL, 
	namespace TEXT NOT NULL, 
	at DATETIME NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_occurrence" VALUES('bd066fc9-8257-454a-884f-d70adba20dd3','KubePodOOMKilled/9ea1363f15d4','sqlite','2027-01-01 09:00:04.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('f27a7c4e-705a-49e3-85e2-1ddccc7734ca','2027-01-01 09:00:17.542005','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:16Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-01T09:00:17Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:16Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:17Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"484","uid":"f27a7c4e-705a-49e3-85e2-1ddccc7734ca"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:22bef80d9c60eb22208295e6168feec0f13760859cecbd7011b0c8841e7f4063","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:16.137894Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:16.137894Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:17.542005Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:22bef80d9c60eb22208295e6168feec0f13760859cecbd7011b0c8841e7f4063","plannedAt":"2027-01-01T09:00:16.137894Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"7c4c7e48-a907-47ba-a85f-7a880063a6bd","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"462","uid":"aca5cd73-9265-4921-9c79-5d7ed0c8386c"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-01T09:00:16.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas","status":"success","time":"2027-01-01T09:00:16.137894Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-01T09:00:17.542005Z","title":"Denied","type":"decide"}],"uid":"f27a7c4e-705a-49e3-85e2-1ddccc7734ca"}}');
INSERT INTO "countersign_request" VALUES('b39e7eec-76f7-45da-9c74-72bfb0c76d25','2027-01-01 09:00:14.274203','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:12Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:00:14Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:12Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:14Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"479","uid":"b39e7eec-76f7-45da-9c74-72bfb0c76d25"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:2a9ef35e6e1c6eb3b0301ce6e5ede5756bb9c79bb33c816a518167589cba6157","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:00:14.145774Z","attempts":[{"error":"injected","finishedAt":"2027-01-01T09:00:14.273111Z","startedAt":"2027-01-01T09:00:14.174902Z","transient":false}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:12.712260Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:14.145774Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:14.274203Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:00:14.274203Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:00:14.308237Z","message":"table countersign_knowledge, id b39e7eec-76f7-45da-9c74-72bfb0c76d25","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-01T09:00:14.308237Z","state":"Done"}},"knowledge":{"entry":"b39e7eec-76f7-45da-9c74-72bfb0c76d25","location":"table countersign_knowledge, id b39e7eec-76f7-45da-9c74-72bfb0c76d25","store":"sql"},"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:2a9ef35e6e1c6eb3b0301ce6e5ede5756bb9c79bb33c816a518167589cba6157","plannedAt":"2027-01-01T09:00:12.712260Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"423","uid":"11113b3b-b778-4820-b1b2-904c7b17265d"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":98,"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-01T09:00:12.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas","status":"success","time":"2027-01-01T09:00:12.712260Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:00:14.145774Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","status":"error","time":"2027-01-01T09:00:14.274203Z","title":"Failed","type":"exec"}],"uid":"b39e7eec-76f7-45da-9c74-72bfb0c76d25","workloads":[{"baseline":{"at":"2027-01-01T09:00:14.176508Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/cart","ready":1,"readyChanges":[]}]}}');
INSERT INTO "countersign_request" VALUES('7c4c7e48-a907-47ba-a85f-7a880063a6bd','2027-01-01 09:00:09.828835','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:06Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:00:09Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:06Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:10Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"468","uid":"7c4c7e48-a907-47ba-a85f-7a880063a6bd"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:588f7697fe22a05a3270d51d7e5c12ff3c4e94e77f0d4cf40abf655566dc3f88","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:00:09.262474Z","attempts":[{"finishedAt":"2027-01-01T09:00:09.825967Z","startedAt":"2027-01-01T09:00:09.357539Z"}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:06.747637Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:09.262474Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:09.828835Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:00:09.828835Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-01T09:00:09.828835Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:00:10.203684Z","message":"table countersign_knowledge, id 7c4c7e48-a907-47ba-a85f-7a880063a6bd","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-01T09:00:10.087704Z","state":"Done"},"knowledge":{"since":"2027-01-01T09:00:09.919529Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2027-01-01T09:00:10.203684Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2027-01-01T09:00:10.140007Z","state":"Done"}},"knowledge":{"entry":"7c4c7e48-a907-47ba-a85f-7a880063a6bd","location":"table countersign_knowledge, id 7c4c7e48-a907-47ba-a85f-7a880063a6bd","store":"sql"},"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:588f7697fe22a05a3270d51d7e5c12ff3c4e94e77f0d4cf40abf655566dc3f88","plannedAt":"2027-01-01T09:00:06.747637Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"422","uid":"aca5cd73-9265-4921-9c79-5d7ed0c8386c"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":468,"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available. Only readiness was checked."},"podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-01T09:00:06.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2027-01-01T09:00:06.747637Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:00:09.262474Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 468 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","status":"success","time":"2027-01-01T09:00:09.828835Z","title":"Executed","type":"exec"}],"uid":"7c4c7e48-a907-47ba-a85f-7a880063a6bd","workloads":[{"baseline":{"at":"2027-01-01T09:00:09.375109Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/web","ready":1,"readyChanges":[]}]}}');
CREATE TABLE countersign_schema (
	version_num VARCHAR(32) NOT NULL, 
	CONSTRAINT countersign_schema_pkc PRIMARY KEY (version_num)
);
INSERT INTO "countersign_schema" VALUES('0002');
CREATE TABLE countersign_vocabulary (
	term TEXT NOT NULL, 
	PRIMARY KEY (term)
);
INSERT INTO "countersign_vocabulary" VALUES('1');
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('47');
INSERT INTO "countersign_vocabulary" VALUES('47ba');
INSERT INTO "countersign_vocabulary" VALUES('48');
INSERT INTO "countersign_vocabulary" VALUES('6');
INSERT INTO "countersign_vocabulary" VALUES('7');
INSERT INTO "countersign_vocabulary" VALUES('7a880063a6bd');
INSERT INTO "countersign_vocabulary" VALUES('7c4c7e48');
INSERT INTO "countersign_vocabulary" VALUES('85');
INSERT INTO "countersign_vocabulary" VALUES('880063');
INSERT INTO "countersign_vocabulary" VALUES('907');
INSERT INTO "countersign_vocabulary" VALUES('a');
INSERT INTO "countersign_vocabulary" VALUES('a85f');
INSERT INTO "countersign_vocabulary" VALUES('a907');
INSERT INTO "countersign_vocabulary" VALUES('affect');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('are');
INSERT INTO "countersign_vocabulary" VALUES('availabl');
INSERT INTO "countersign_vocabulary" VALUES('ba');
INSERT INTO "countersign_vocabulary" VALUES('bd');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('c');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('check');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('don');
INSERT INTO "countersign_vocabulary" VALUES('e');
INSERT INTO "countersign_vocabulary" VALUES('execution');
INSERT INTO "countersign_vocabulary" VALUES('f');
INSERT INTO "countersign_vocabulary" VALUES('grow');
INSERT INTO "countersign_vocabulary" VALUES('human');
INSERT INTO "countersign_vocabulary" VALUES('id');
INSERT INTO "countersign_vocabulary" VALUES('inc');
INSERT INTO "countersign_vocabulary" VALUES('incident');
INSERT INTO "countersign_vocabulary" VALUES('kill');
INSERT INTO "countersign_vocabulary" VALUES('kub');
INSERT INTO "countersign_vocabulary" VALUES('kubectl');
INSERT INTO "countersign_vocabulary" VALUES('kubepodoomkill');
INSERT INTO "countersign_vocabulary" VALUES('level');
INSERT INTO "countersign_vocabulary" VALUES('link');
INSERT INTO "countersign_vocabulary" VALUES('manually');
INSERT INTO "countersign_vocabulary" VALUES('medium');
INSERT INTO "countersign_vocabulary" VALUES('memory');
INSERT INTO "countersign_vocabulary" VALUES('nam');
INSERT INTO "countersign_vocabulary" VALUES('not');
INSERT INTO "countersign_vocabulary" VALUES('of');
INSERT INTO "countersign_vocabulary" VALUES('only');
INSERT INTO "countersign_vocabulary" VALUES('oom');
INSERT INTO "countersign_vocabulary" VALUES('path');
INSERT INTO "countersign_vocabulary" VALUES('pod');
INSERT INTO "countersign_vocabulary" VALUES('readiness');
INSERT INTO "countersign_vocabulary" VALUES('repair');
INSERT INTO "countersign_vocabulary" VALUES('replica');
INSERT INTO "countersign_vocabulary" VALUES('restart');
INSERT INTO "countersign_vocabulary" VALUES('result');
INSERT INTO "countersign_vocabulary" VALUES('risk');
INSERT INTO "countersign_vocabulary" VALUES('rollout');
INSERT INTO "countersign_vocabulary" VALUES('servic');
INSERT INTO "countersign_vocabulary" VALUES('sqlit');
INSERT INTO "countersign_vocabulary" VALUES('success');
INSERT INTO "countersign_vocabulary" VALUES('was');
INSERT INTO "countersign_vocabulary" VALUES('web');
INSERT INTO "countersign_vocabulary" VALUES('不足');
INSERT INTO "countersign_vocabulary" VALUES('憶體');
INSERT INTO "countersign_vocabulary" VALUES('記憶');
INSERT INTO "countersign_vocabulary" VALUES('體不');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('0');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('25');
INSERT INTO "countersign_vocabulary" VALUES('39');
INSERT INTO "countersign_vocabulary" VALUES('45');
INSERT INTO "countersign_vocabulary" VALUES('45da');
INSERT INTO "countersign_vocabulary" VALUES('72');
INSERT INTO "countersign_vocabulary" VALUES('72bfb0c76d25');
INSERT INTO "countersign_vocabulary" VALUES('74');
INSERT INTO "countersign_vocabulary" VALUES('76');
INSERT INTO "countersign_vocabulary" VALUES('76f7');
INSERT INTO "countersign_vocabulary" VALUES('9');
INSERT INTO "countersign_vocabulary" VALUES('9c74');
INSERT INTO "countersign_vocabulary" VALUES('action');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('b39e7eec');
INSERT INTO "countersign_vocabulary" VALUES('bfb');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('caus');
INSERT INTO "countersign_vocabulary" VALUES('chang');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('da');
INSERT INTO "countersign_vocabulary" VALUES('eec');
INSERT INTO "countersign_vocabulary" VALUES('fail');
INSERT INTO "countersign_vocabulary" VALUES('failur');
INSERT INTO "countersign_vocabulary" VALUES('general');
INSERT INTO "countersign_vocabulary" VALUES('inject');
INSERT INTO "countersign_vocabulary" VALUES('non');
INSERT INTO "countersign_vocabulary" VALUES('noth');
INSERT INTO "countersign_vocabulary" VALUES('reject');
INSERT INTO "countersign_vocabulary" VALUES('sal');
INSERT INTO "countersign_vocabulary" VALUES('scal');
INSERT INTO "countersign_vocabulary" VALUES('server');
INSERT INTO "countersign_vocabulary" VALUES('the');
CREATE INDEX ix_countersign_knowledge_created_at ON countersign_knowledge (created_at);
CREATE INDEX ix_countersign_knowledge_tag_entry ON countersign_knowledge_tag (entry);
CREATE INDEX ix_countersign_knowledge_term_entry ON countersign_knowledge_term (entry);
CREATE INDEX ix_countersign_execution_anomaly ON countersign_execution (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_finished_at ON countersign_execution (finished_at);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
COMMIT;
