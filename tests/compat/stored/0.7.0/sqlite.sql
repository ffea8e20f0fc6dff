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
INSERT INTO "countersign_event" VALUES(1,'01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','c1996f45f6c4d1aca7856ec9','2027-01-01 09:40:37.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-01T09:40:37.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','249f26924a731386be377f6e','2027-01-01 09:40:37.176325','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2027-01-01T09:40:37.176325Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','1de6158bea1ceacb46ed0166','2027-01-01 09:40:38.939107','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:40:38.939107Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(4,'01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','9ffa415584ee7be0fb9696fc','2027-01-01 09:40:39.259987','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 273 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:40:39.259987Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'9849b87d-ada7-44a3-9b0b-b220522f77a6','a2208131430a5e9345bafe19','2027-01-01 09:40:41.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:40:41.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(6,'9849b87d-ada7-44a3-9b0b-b220522f77a6','b35cecce877139bae8c31fb9','2027-01-01 09:40:41.179249','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:40:41.179249Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(7,'9849b87d-ada7-44a3-9b0b-b220522f77a6','1d2fd281c52b1c158118afe8','2027-01-01 09:40:42.677847','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:40:42.677847Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(8,'9849b87d-ada7-44a3-9b0b-b220522f77a6','5a9bf88d58ef596d4155161e','2027-01-01 09:40:42.808431','{"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:40:42.808431Z", "title": "Failed", "type": "exec"}');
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
INSERT INTO "countersign_execution" VALUES('01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','2027-01-01 09:40:39.257818','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.273, "finishedAt": "2027-01-01T09:40:39.257818Z", "id": "01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('9849b87d-ada7-44a3-9b0b-b220522f77a6','2027-01-01 09:40:42.808072','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.091, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:40:42.808072Z", "id": "9849b87d-ada7-44a3-9b0b-b220522f77a6", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','9849b87d-ada7-44a3-9b0b-b220522f77a6');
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
INSERT INTO "countersign_knowledge" VALUES(1,'01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','2027-01-01 09:40:39.263306','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-01T09:40:39.263306Z", "createdBy": "approval_execution", "id": "01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'a6df6171-3622-4b5d-b899-de710f552aca','2027-01-01 09:40:39.357964','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:40:39.357964Z", "createdBy": "approval_execution", "id": "a6df6171-3622-4b5d-b899-de710f552aca", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'9849b87d-ada7-44a3-9b0b-b220522f77a6','2027-01-01 09:40:42.809021','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: sqlite/failed (9849b87d-ada7-44a3-9b0b-b220522f77a6)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:40:42.809021Z", "createdBy": "approval_execution", "id": "9849b87d-ada7-44a3-9b0b-b220522f77a6", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
INSERT INTO "countersign_knowledge_term" VALUES('01ff3bd5',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('2',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('27',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('3',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('46',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('4d75',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6b5e',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('75',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9eb9',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('are',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('availabl',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('b27e9f46be2d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('bd',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('be',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('check',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('don',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('eb',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ff',1,1);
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
INSERT INTO "countersign_knowledge_term" VALUES('220522',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('3',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('44',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('44a3',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('6',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('77',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('87',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9849',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9849b87d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9b0b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('action',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('ada',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('ada7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b220522f77a6',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('caus',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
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
INSERT INTO "countersign_occurrence" VALUES('a6df6171-3622-4b5d-b899-de710f552aca','KubePodOOMKilled/9ea1363f15d4','sqlite','2027-01-01 09:40:35.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('9f334e20-85c1-4abe-9c80-65603c1a1544','2027-01-01 09:40:45.573849','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:40:44Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-01T09:40:45Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:40:44Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:40:45Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"531","uid":"9f334e20-85c1-4abe-9c80-65603c1a1544"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:5f97657661e87bf87490032bc37883e7e89595773b9e1f6567a92573646c6e04","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:40:44.225979Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:40:44.225979Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:40:45.573849Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:5f97657661e87bf87490032bc37883e7e89595773b9e1f6567a92573646c6e04","plannedAt":"2027-01-01T09:40:44.225979Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"512","uid":"e982779b-0117-460f-9f6e-200a9ea540d0"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-01T09:40:44.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas","status":"success","time":"2027-01-01T09:40:44.225979Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-01T09:40:45.573849Z","title":"Denied","type":"decide"}],"uid":"9f334e20-85c1-4abe-9c80-65603c1a1544"}}');
INSERT INTO "countersign_request" VALUES('9849b87d-ada7-44a3-9b0b-b220522f77a6','2027-01-01 09:40:42.808431','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:40:41Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:40:42Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:40:41Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:40:42Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"526","uid":"9849b87d-ada7-44a3-9b0b-b220522f77a6"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:d8dd20e686bad91480aa52fcf39bf5c509593672c952636d2912a0226666e3e7","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:40:42.677847Z","attempts":[{"error":"injected","finishedAt":"2027-01-01T09:40:42.808072Z","startedAt":"2027-01-01T09:40:42.716832Z","transient":false}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:40:41.179249Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:40:42.677847Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:40:42.808431Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:40:42.808431Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:40:42.853608Z","message":"table countersign_knowledge, id 9849b87d-ada7-44a3-9b0b-b220522f77a6","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-01T09:40:42.853608Z","state":"Done"}},"knowledge":{"entry":"9849b87d-ada7-44a3-9b0b-b220522f77a6","location":"table countersign_knowledge, id 9849b87d-ada7-44a3-9b0b-b220522f77a6","store":"sql"},"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:d8dd20e686bad91480aa52fcf39bf5c509593672c952636d2912a0226666e3e7","plannedAt":"2027-01-01T09:40:41.179249Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"476","uid":"77918630-5ad6-438d-a170-5f53da914cdd"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":91,"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-01T09:40:41.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas","status":"success","time":"2027-01-01T09:40:41.179249Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:40:42.677847Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","status":"error","time":"2027-01-01T09:40:42.808431Z","title":"Failed","type":"exec"}],"uid":"9849b87d-ada7-44a3-9b0b-b220522f77a6","workloads":[{"baseline":{"at":"2027-01-01T09:40:42.718883Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/cart","ready":1,"readyChanges":[]}]}}');
INSERT INTO "countersign_request" VALUES('01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d','2027-01-01 09:40:39.259987','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:40:37Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:40:38Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:40:37Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:40:39Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"518","uid":"01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:95c3d756327865701d576dad065045c308c883e3d57beb3b3d81c6fddce36ef4","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:40:38.939107Z","attempts":[{"finishedAt":"2027-01-01T09:40:39.257818Z","startedAt":"2027-01-01T09:40:38.984453Z"}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:40:37.176325Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:40:38.939107Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:40:39.259987Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:40:39.259987Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-01T09:40:39.259987Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:40:39.491110Z","message":"table countersign_knowledge, id 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-01T09:40:39.430135Z","state":"Done"},"knowledge":{"since":"2027-01-01T09:40:39.333551Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2027-01-01T09:40:39.491110Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2027-01-01T09:40:39.455447Z","state":"Done"}},"knowledge":{"entry":"01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d","location":"table countersign_knowledge, id 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d","store":"sql"},"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:95c3d756327865701d576dad065045c308c883e3d57beb3b3d81c6fddce36ef4","plannedAt":"2027-01-01T09:40:37.176325Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"475","uid":"e982779b-0117-460f-9f6e-200a9ea540d0"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":273,"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available. Only readiness was checked."},"podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-01T09:40:37.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2027-01-01T09:40:37.176325Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:40:38.939107Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 273 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","status":"success","time":"2027-01-01T09:40:39.259987Z","title":"Executed","type":"exec"}],"uid":"01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d","workloads":[{"baseline":{"at":"2027-01-01T09:40:39.000621Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/web","ready":1,"readyChanges":[]}]}}');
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
INSERT INTO "countersign_vocabulary" VALUES('01ff3bd5');
INSERT INTO "countersign_vocabulary" VALUES('1');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('27');
INSERT INTO "countersign_vocabulary" VALUES('3');
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('46');
INSERT INTO "countersign_vocabulary" VALUES('4d75');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('6');
INSERT INTO "countersign_vocabulary" VALUES('6b5e');
INSERT INTO "countersign_vocabulary" VALUES('75');
INSERT INTO "countersign_vocabulary" VALUES('9');
INSERT INTO "countersign_vocabulary" VALUES('9eb9');
INSERT INTO "countersign_vocabulary" VALUES('affect');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('are');
INSERT INTO "countersign_vocabulary" VALUES('availabl');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('b27e9f46be2d');
INSERT INTO "countersign_vocabulary" VALUES('bd');
INSERT INTO "countersign_vocabulary" VALUES('be');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('check');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('don');
INSERT INTO "countersign_vocabulary" VALUES('e');
INSERT INTO "countersign_vocabulary" VALUES('eb');
INSERT INTO "countersign_vocabulary" VALUES('execution');
INSERT INTO "countersign_vocabulary" VALUES('f');
INSERT INTO "countersign_vocabulary" VALUES('ff');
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
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('0');
INSERT INTO "countersign_vocabulary" VALUES('220522');
INSERT INTO "countersign_vocabulary" VALUES('44');
INSERT INTO "countersign_vocabulary" VALUES('44a3');
INSERT INTO "countersign_vocabulary" VALUES('7');
INSERT INTO "countersign_vocabulary" VALUES('77');
INSERT INTO "countersign_vocabulary" VALUES('87');
INSERT INTO "countersign_vocabulary" VALUES('9849');
INSERT INTO "countersign_vocabulary" VALUES('9849b87d');
INSERT INTO "countersign_vocabulary" VALUES('9b0b');
INSERT INTO "countersign_vocabulary" VALUES('a');
INSERT INTO "countersign_vocabulary" VALUES('action');
INSERT INTO "countersign_vocabulary" VALUES('ada');
INSERT INTO "countersign_vocabulary" VALUES('ada7');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('b220522f77a6');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('caus');
INSERT INTO "countersign_vocabulary" VALUES('chang');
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
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_finished_at ON countersign_execution (finished_at);
CREATE INDEX ix_countersign_execution_anomaly ON countersign_execution (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
COMMIT;
