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
INSERT INTO "countersign_event" VALUES(1,'56eb5498-ad34-42f8-a9da-7ca8cc9485df','15bf40dc7254d46cd517a1d0','2026-12-28 07:48:40.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2026-12-28T07:48:40.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'56eb5498-ad34-42f8-a9da-7ca8cc9485df','0b92025cc9d572bc3b464f6d','2026-12-28 07:48:41.012370','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2026-12-28T07:48:41.012370Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'56eb5498-ad34-42f8-a9da-7ca8cc9485df','15d5a8441a23171eb27a52f2','2026-12-28 07:48:43.925827','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:48:43.925827Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(4,'56eb5498-ad34-42f8-a9da-7ca8cc9485df','52a816e5863802c720589909','2026-12-28 07:48:44.293664','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 296 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-28T07:48:44.293664Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'bca49c41-c7ff-4d1b-8f06-d28eac765e4c','3e30af5c2b9c000da39501fc','2026-12-28 07:48:47.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-28T07:48:47.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(6,'bca49c41-c7ff-4d1b-8f06-d28eac765e4c','c5e2304604b29f05777a5e53','2026-12-28 07:48:47.296467','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:48:47.296467Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(7,'bca49c41-c7ff-4d1b-8f06-d28eac765e4c','02f1dc8af876d5a0fdb1672f','2026-12-28 07:48:49.464993','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:48:49.464993Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(8,'bca49c41-c7ff-4d1b-8f06-d28eac765e4c','499cb9d23b65a50fd39869be','2026-12-28 07:48:49.659701','{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-28T07:48:49.659701Z", "title": "Failed", "type": "exec"}');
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
INSERT INTO "countersign_execution" VALUES('56eb5498-ad34-42f8-a9da-7ca8cc9485df','2026-12-28 07:48:44.288941','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.296, "finishedAt": "2026-12-28T07:48:44.288941Z", "id": "56eb5498-ad34-42f8-a9da-7ca8cc9485df", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('bca49c41-c7ff-4d1b-8f06-d28eac765e4c','2026-12-28 07:48:49.659550','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.131, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-28T07:48:49.659550Z", "id": "bca49c41-c7ff-4d1b-8f06-d28eac765e4c", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','56eb5498-ad34-42f8-a9da-7ca8cc9485df');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','bca49c41-c7ff-4d1b-8f06-d28eac765e4c');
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
INSERT INTO "countersign_knowledge" VALUES(1,'56eb5498-ad34-42f8-a9da-7ca8cc9485df','2026-12-28 07:48:44.310052','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (56eb5498-ad34-42f8-a9da-7ca8cc9485df)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2026-12-28T07:48:44.310052Z", "createdBy": "approval_execution", "id": "56eb5498-ad34-42f8-a9da-7ca8cc9485df", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'5ba10736-a692-4616-a18d-218ebd86fc82','2026-12-28 07:48:44.531049','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-28T07:48:44.531049Z", "createdBy": "approval_execution", "id": "5ba10736-a692-4616-a18d-218ebd86fc82", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'bca49c41-c7ff-4d1b-8f06-d28eac765e4c','2026-12-28 07:48:49.764742','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: sqlite/failed (bca49c41-c7ff-4d1b-8f06-d28eac765e4c)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-28T07:48:49.764742Z", "createdBy": "approval_execution", "id": "bca49c41-c7ff-4d1b-8f06-d28eac765e4c", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
INSERT INTO "countersign_knowledge_term" VALUES('34',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('42',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('42f8',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('5498',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('56',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('56eb5498',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('7ca8cc9485df',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('8',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9485',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a9da',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ad',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ad34',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('are',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('availabl',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('ca',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('cc',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('da',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('df',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('don',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('eb',1,1);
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
INSERT INTO "countersign_knowledge_term" VALUES('oom',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('path',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('pod',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('repair',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('replica',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('restart',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('result',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('servic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',1,2);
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
INSERT INTO "countersign_knowledge_term" VALUES('06',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('2',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('28',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('41',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('49',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4d1b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('7',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('765',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('8',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('8f06',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('affect',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('bca',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('bca49c41',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('c7ff',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('d28eac765e4c',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('eac',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('fail',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('failur',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('ff',3,1);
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
CREATE TABLE countersign_occurrence (
	id VARCHAR(253) NOT NULL, 
	anomaly TEXT NOT NULL, 
	namespace TEXT NOT NULL, 
	at DATETIME NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_occurrence" VALUES('5ba10736-a692-4616-a18d-218ebd86fc82','KubePodOOMKilled/9ea1363f15d4','sqlite','2026-12-28 07:48:38.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('c6076e45-8de6-4e50-b225-f9a69b9da76c','2026-12-28 07:48:54.492008','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:48:52Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2026-12-28T07:48:54Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:48:52Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:48:54Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"488","uid":"c6076e45-8de6-4e50-b225-f9a69b9da76c"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:81564c3af6baefcdf48c0caeeb6342cbeaa5dfd620addfb75a064b168d523693","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:48:52.446935Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:48:52.446935Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:48:54.492008Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:81564c3af6baefcdf48c0caeeb6342cbeaa5dfd620addfb75a064b168d523693","plannedAt":"2026-12-28T07:48:52.446935Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"56eb5498-ad34-42f8-a9da-7ca8cc9485df","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"465","uid":"395b2d41-6409-445d-b4a0-80217e0559d7"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2026-12-28T07:48:52.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas","status":"success","time":"2026-12-28T07:48:52.446935Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2026-12-28T07:48:54.492008Z","title":"Denied","type":"decide"}],"uid":"c6076e45-8de6-4e50-b225-f9a69b9da76c"}}');
INSERT INTO "countersign_request" VALUES('bca49c41-c7ff-4d1b-8f06-d28eac765e4c','2026-12-28 07:48:49.659701','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:48:47Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-28T07:48:49Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:48:47Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:48:49Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"479","uid":"bca49c41-c7ff-4d1b-8f06-d28eac765e4c"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:def1edf892bca8e008c7d5ff5dead9ca9b8d4b1c6e542eb6056dc497efd8b913","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-28T07:48:49.464993Z","attempts":[{"error":"injected","finishedAt":"2026-12-28T07:48:49.659550Z","startedAt":"2026-12-28T07:48:49.528583Z","transient":false}],"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:48:47.296467Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:48:49.464993Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:48:49.659701Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2026-12-28T07:48:49.659701Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-28T07:48:49.822054Z","message":"table countersign_knowledge, id bca49c41-c7ff-4d1b-8f06-d28eac765e4c","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2026-12-28T07:48:49.822054Z","state":"Done"}},"knowledge":{"entry":"bca49c41-c7ff-4d1b-8f06-d28eac765e4c","location":"table countersign_knowledge, id bca49c41-c7ff-4d1b-8f06-d28eac765e4c","store":"sql"},"message":"The API server rejected the change: injected","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:def1edf892bca8e008c7d5ff5dead9ca9b8d4b1c6e542eb6056dc497efd8b913","plannedAt":"2026-12-28T07:48:47.296467Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"425","uid":"83502cb8-4f18-4215-ba69-820641f61484"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":131,"message":"The API server rejected the change: injected","podSpecs":{},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2026-12-28T07:48:47.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas","status":"success","time":"2026-12-28T07:48:47.296467Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-28T07:48:49.464993Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected","status":"error","time":"2026-12-28T07:48:49.659701Z","title":"Failed","type":"exec"}],"uid":"bca49c41-c7ff-4d1b-8f06-d28eac765e4c"}}');
INSERT INTO "countersign_request" VALUES('56eb5498-ad34-42f8-a9da-7ca8cc9485df','2026-12-28 07:48:44.293664','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:48:40Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-28T07:48:43Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:48:40Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:48:44Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"471","uid":"56eb5498-ad34-42f8-a9da-7ca8cc9485df"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:07e09d9074a7e49417909a22ebad5999b4cbf742607b1f42894390b61b5cabf6","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-28T07:48:43.925827Z","attempts":[{"finishedAt":"2026-12-28T07:48:44.288941Z","startedAt":"2026-12-28T07:48:43.992445Z"}],"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:48:41.012370Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:48:43.925827Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:48:44.293664Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2026-12-28T07:48:44.293664Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2026-12-28T07:48:44.293664Z","message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-28T07:48:44.631424Z","message":"table countersign_knowledge, id 56eb5498-ad34-42f8-a9da-7ca8cc9485df","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2026-12-28T07:48:44.598345Z","state":"Done"},"knowledge":{"since":"2026-12-28T07:48:44.492468Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2026-12-28T07:48:44.631424Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2026-12-28T07:48:44.615598Z","state":"Done"}},"knowledge":{"entry":"56eb5498-ad34-42f8-a9da-7ca8cc9485df","location":"table countersign_knowledge, id 56eb5498-ad34-42f8-a9da-7ca8cc9485df","store":"sql"},"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:07e09d9074a7e49417909a22ebad5999b4cbf742607b1f42894390b61b5cabf6","plannedAt":"2026-12-28T07:48:41.012370Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"427","uid":"395b2d41-6409-445d-b4a0-80217e0559d7"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":296,"message":"Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.","podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2026-12-28T07:48:40.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2026-12-28T07:48:41.012370Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-28T07:48:43.925827Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 296 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.","status":"success","time":"2026-12-28T07:48:44.293664Z","title":"Executed","type":"exec"}],"uid":"56eb5498-ad34-42f8-a9da-7ca8cc9485df"}}');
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
INSERT INTO "countersign_vocabulary" VALUES('34');
INSERT INTO "countersign_vocabulary" VALUES('42');
INSERT INTO "countersign_vocabulary" VALUES('42f8');
INSERT INTO "countersign_vocabulary" VALUES('5498');
INSERT INTO "countersign_vocabulary" VALUES('56');
INSERT INTO "countersign_vocabulary" VALUES('56eb5498');
INSERT INTO "countersign_vocabulary" VALUES('7');
INSERT INTO "countersign_vocabulary" VALUES('7ca8cc9485df');
INSERT INTO "countersign_vocabulary" VALUES('8');
INSERT INTO "countersign_vocabulary" VALUES('9');
INSERT INTO "countersign_vocabulary" VALUES('9485');
INSERT INTO "countersign_vocabulary" VALUES('a');
INSERT INTO "countersign_vocabulary" VALUES('a9da');
INSERT INTO "countersign_vocabulary" VALUES('ad');
INSERT INTO "countersign_vocabulary" VALUES('ad34');
INSERT INTO "countersign_vocabulary" VALUES('affect');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('are');
INSERT INTO "countersign_vocabulary" VALUES('availabl');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('ca');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('cc');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('da');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('df');
INSERT INTO "countersign_vocabulary" VALUES('don');
INSERT INTO "countersign_vocabulary" VALUES('eb');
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
INSERT INTO "countersign_vocabulary" VALUES('oom');
INSERT INTO "countersign_vocabulary" VALUES('path');
INSERT INTO "countersign_vocabulary" VALUES('pod');
INSERT INTO "countersign_vocabulary" VALUES('repair');
INSERT INTO "countersign_vocabulary" VALUES('replica');
INSERT INTO "countersign_vocabulary" VALUES('restart');
INSERT INTO "countersign_vocabulary" VALUES('result');
INSERT INTO "countersign_vocabulary" VALUES('risk');
INSERT INTO "countersign_vocabulary" VALUES('rollout');
INSERT INTO "countersign_vocabulary" VALUES('servic');
INSERT INTO "countersign_vocabulary" VALUES('sqlit');
INSERT INTO "countersign_vocabulary" VALUES('success');
INSERT INTO "countersign_vocabulary" VALUES('web');
INSERT INTO "countersign_vocabulary" VALUES('不足');
INSERT INTO "countersign_vocabulary" VALUES('憶體');
INSERT INTO "countersign_vocabulary" VALUES('記憶');
INSERT INTO "countersign_vocabulary" VALUES('體不');
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('06');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('28');
INSERT INTO "countersign_vocabulary" VALUES('41');
INSERT INTO "countersign_vocabulary" VALUES('49');
INSERT INTO "countersign_vocabulary" VALUES('4d1b');
INSERT INTO "countersign_vocabulary" VALUES('765');
INSERT INTO "countersign_vocabulary" VALUES('8f06');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('bca');
INSERT INTO "countersign_vocabulary" VALUES('bca49c41');
INSERT INTO "countersign_vocabulary" VALUES('c');
INSERT INTO "countersign_vocabulary" VALUES('c7ff');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('chang');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('d28eac765e4c');
INSERT INTO "countersign_vocabulary" VALUES('e');
INSERT INTO "countersign_vocabulary" VALUES('eac');
INSERT INTO "countersign_vocabulary" VALUES('fail');
INSERT INTO "countersign_vocabulary" VALUES('failur');
INSERT INTO "countersign_vocabulary" VALUES('ff');
INSERT INTO "countersign_vocabulary" VALUES('general');
INSERT INTO "countersign_vocabulary" VALUES('inject');
INSERT INTO "countersign_vocabulary" VALUES('non');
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
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
COMMIT;
