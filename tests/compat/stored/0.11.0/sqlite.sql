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
INSERT INTO "countersign_event" VALUES(1,'b2696a9b-0af1-44fd-9cda-d537c28f3d53','1c8356998e3ad8b899e49095','2027-01-05 17:32:20.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-05T17:32:20.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'b2696a9b-0af1-44fd-9cda-d537c28f3d53','4bc9cb9e6fe8c739b2f3b966','2027-01-05 17:32:20.148727','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2027-01-05T17:32:20.148727Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'b2696a9b-0af1-44fd-9cda-d537c28f3d53','fe543fe198d5460d2d30f402','2027-01-05 17:32:23.020415','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-05T17:32:23.020415Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(4,'b2696a9b-0af1-44fd-9cda-d537c28f3d53','e083957d24a24d1f5662f9d3','2027-01-05 17:32:23.589051','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 498 ms", "status": "success", "time": "2027-01-05T17:32:23.589051Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'4e9a658b-0e84-4a64-979f-96321c92efa5','09d96ce3abc5b6aa5ef39d40','2027-01-05 17:32:28.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-05T17:32:28.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(6,'4e9a658b-0e84-4a64-979f-96321c92efa5','05fa132eaf2681bd0fed2af0','2027-01-05 17:32:28.710905','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-05T17:32:28.710905Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(7,'4e9a658b-0e84-4a64-979f-96321c92efa5','13fffb039e1d92a9b017160a','2027-01-05 17:32:31.839610','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-05T17:32:31.839610Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(8,'4e9a658b-0e84-4a64-979f-96321c92efa5','41f10d27cc631bb0972bced3','2027-01-05 17:32:31.979525','{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-05T17:32:31.979525Z", "title": "Failed", "type": "exec"}');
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
INSERT INTO "countersign_execution" VALUES('b2696a9b-0af1-44fd-9cda-d537c28f3d53','2027-01-05 17:32:23.565180','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.498, "finishedAt": "2027-01-05T17:32:23.565180Z", "id": "b2696a9b-0af1-44fd-9cda-d537c28f3d53", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('4e9a658b-0e84-4a64-979f-96321c92efa5','2027-01-05 17:32:31.977452','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.096, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-05T17:32:31.977452Z", "id": "4e9a658b-0e84-4a64-979f-96321c92efa5", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','b2696a9b-0af1-44fd-9cda-d537c28f3d53');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','4e9a658b-0e84-4a64-979f-96321c92efa5');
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
INSERT INTO "countersign_knowledge" VALUES(1,'b2696a9b-0af1-44fd-9cda-d537c28f3d53','2027-01-05 17:32:23.595586','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (b2696a9b-0af1-44fd-9cda-d537c28f3d53)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:32:23Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-05T17:32:23.595586Z", "createdBy": "approval_execution", "id": "b2696a9b-0af1-44fd-9cda-d537c28f3d53", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'6c43e1d1-26a8-401d-b789-061ea917c58c','2027-01-05 17:32:23.856634','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-05T17:32:23.856634Z", "createdBy": "approval_execution", "id": "6c43e1d1-26a8-401d-b789-061ea917c58c", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'4e9a658b-0e84-4a64-979f-96321c92efa5','2027-01-05 17:32:31.980272','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: sqlite/failed (4e9a658b-0e84-4a64-979f-96321c92efa5)\n- **Outcome**: Change: None (at 2027-01-05T17:32:31Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-05T17:32:31.980272Z", "createdBy": "approval_execution", "id": "4e9a658b-0e84-4a64-979f-96321c92efa5", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
INSERT INTO "countersign_knowledge_term" VALUES('0',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('01',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('05',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('05t17',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('0af1',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('17',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('2027',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('23',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('23z',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('2696',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('28',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('3',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('32',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('44',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('44fd',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('53',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('537',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('9cda',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('af',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('appli',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('b2696a9b',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('cda',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('check',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('d537c28f3d53',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('fd',1,1);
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
INSERT INTO "countersign_knowledge_term" VALUES('0',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('01',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('05',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('05t17',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('0e84',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('17',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('2',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('2027',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('31',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('31z',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('32',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4a64',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('4e9a658b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('64',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('658',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('84',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('9',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('92',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('96321',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('96321c92efa5',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('979',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('979f',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('and',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('e',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('efa',3,1);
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
INSERT INTO "countersign_occurrence" VALUES('6c43e1d1-26a8-401d-b789-061ea917c58c','KubePodOOMKilled/9ea1363f15d4','sqlite','2027-01-05 17:32:16.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('30110e7e-0c59-41b8-9d52-46ab5c83cf41','2027-01-05 17:32:39.108335','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:32:35Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-05T17:32:39Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:32:35Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:32:39Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"571","uid":"30110e7e-0c59-41b8-9d52-46ab5c83cf41"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:0200854e64260cf4225f6ee4a2507392d4271eace673c44f3c94659d9b7b5839","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:32:35.487850Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:32:35.487850Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:32:39.108335Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:0200854e64260cf4225f6ee4a2507392d4271eace673c44f3c94659d9b7b5839","plannedAt":"2027-01-05T17:32:35.487850Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"b2696a9b-0af1-44fd-9cda-d537c28f3d53","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"541","uid":"d0ca4692-95a4-4156-b7a1-f76ebda4d89f"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-05T17:32:35.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas","status":"success","time":"2027-01-05T17:32:35.487850Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-05T17:32:39.108335Z","title":"Denied","type":"decide"}],"uid":"30110e7e-0c59-41b8-9d52-46ab5c83cf41"}}');
INSERT INTO "countersign_request" VALUES('4e9a658b-0e84-4a64-979f-96321c92efa5','2027-01-05 17:32:31.979525','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:32:28Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-05T17:32:31Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:32:28Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:32:32Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"560","uid":"4e9a658b-0e84-4a64-979f-96321c92efa5"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:b3d654a2c476e39f0c97d5106e6c42080c3a3c954de875bdcef40576beea54a9","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-05T17:32:31.839610Z","attempts":[{"error":"injected","finishedAt":"2027-01-05T17:32:31.977452Z","startedAt":"2027-01-05T17:32:31.881859Z","transient":false}],"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:32:28.710905Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:32:31.839610Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:32:31.979525Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-05T17:32:31.979525Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-05T17:32:32.030902Z","message":"table countersign_knowledge, id 4e9a658b-0e84-4a64-979f-96321c92efa5","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-05T17:32:32.030902Z","state":"Done"}},"knowledge":{"entry":"4e9a658b-0e84-4a64-979f-96321c92efa5","location":"table countersign_knowledge, id 4e9a658b-0e84-4a64-979f-96321c92efa5","store":"sql"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-05T17:32:31.979525Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:b3d654a2c476e39f0c97d5106e6c42080c3a3c954de875bdcef40576beea54a9","plannedAt":"2027-01-05T17:32:28.710905Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"502","uid":"56ecda92-eefd-4b05-9cbc-d90760250f4c"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":96,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"steps":[{"changed":false,"message":"The API server rejected the change: injected","outcome":"Failed","target":"Deployment/cart"}],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-05T17:32:28.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas","status":"success","time":"2027-01-05T17:32:28.710905Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-05T17:32:31.839610Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-05T17:32:31.979525Z","title":"Failed","type":"exec"}],"uid":"4e9a658b-0e84-4a64-979f-96321c92efa5","workloads":[{"baseline":{"at":"2027-01-05T17:32:31.883567Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/cart","ready":1,"readyChanges":[]}]}}');
INSERT INTO "countersign_request" VALUES('b2696a9b-0af1-44fd-9cda-d537c28f3d53','2027-01-05 17:32:23.589051','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:32:20Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-05T17:32:22Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:32:20Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:32:24Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"549","uid":"b2696a9b-0af1-44fd-9cda-d537c28f3d53"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:401d3c36611fc62e36da3591353c23a6819ace32fda857c1d386cc2a4af15586","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-05T17:32:23.020415Z","attempts":[{"finishedAt":"2027-01-05T17:32:23.565180Z","startedAt":"2027-01-05T17:32:23.067662Z"}],"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:32:20.148727Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:32:23.020415Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:32:23.589051Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-05T17:32:23.589051Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-05T17:32:23.589051Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-05T17:32:24.139689Z","message":"table countersign_knowledge, id b2696a9b-0af1-44fd-9cda-d537c28f3d53","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-05T17:32:24.013288Z","state":"Done"},"knowledge":{"since":"2027-01-05T17:32:23.782225Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2027-01-05T17:32:24.139689Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2027-01-05T17:32:24.083006Z","state":"Done"}},"knowledge":{"entry":"b2696a9b-0af1-44fd-9cda-d537c28f3d53","location":"table countersign_knowledge, id b2696a9b-0af1-44fd-9cda-d537c28f3d53","store":"sql"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-05T17:32:23.589051Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:401d3c36611fc62e36da3591353c23a6819ace32fda857c1d386cc2a4af15586","plannedAt":"2027-01-05T17:32:20.148727Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"499","uid":"d0ca4692-95a4-4156-b7a1-f76ebda4d89f"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":498,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[{"changed":true,"message":"1 of 1 replicas are available","outcome":"Succeeded","target":"Deployment/web"}],"workloads":[{"desired":1,"name":"Deployment sqlite/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-05T17:32:20.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2027-01-05T17:32:20.148727Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-05T17:32:23.020415Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 498 ms","status":"success","time":"2027-01-05T17:32:23.589051Z","title":"Executed","type":"exec"}],"uid":"b2696a9b-0af1-44fd-9cda-d537c28f3d53","workloads":[{"baseline":{"at":"2027-01-05T17:32:23.106085Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/web","ready":1,"readyChanges":[]}]}}');
CREATE TABLE countersign_schema (
	version_num VARCHAR(32) NOT NULL, 
	CONSTRAINT countersign_schema_pkc PRIMARY KEY (version_num)
);
INSERT INTO "countersign_schema" VALUES('0002');
CREATE TABLE countersign_vocabulary (
	term TEXT NOT NULL, 
	PRIMARY KEY (term)
);
INSERT INTO "countersign_vocabulary" VALUES('0');
INSERT INTO "countersign_vocabulary" VALUES('01');
INSERT INTO "countersign_vocabulary" VALUES('05');
INSERT INTO "countersign_vocabulary" VALUES('05t17');
INSERT INTO "countersign_vocabulary" VALUES('0af1');
INSERT INTO "countersign_vocabulary" VALUES('1');
INSERT INTO "countersign_vocabulary" VALUES('17');
INSERT INTO "countersign_vocabulary" VALUES('2027');
INSERT INTO "countersign_vocabulary" VALUES('23');
INSERT INTO "countersign_vocabulary" VALUES('23z');
INSERT INTO "countersign_vocabulary" VALUES('2696');
INSERT INTO "countersign_vocabulary" VALUES('28');
INSERT INTO "countersign_vocabulary" VALUES('3');
INSERT INTO "countersign_vocabulary" VALUES('32');
INSERT INTO "countersign_vocabulary" VALUES('44');
INSERT INTO "countersign_vocabulary" VALUES('44fd');
INSERT INTO "countersign_vocabulary" VALUES('53');
INSERT INTO "countersign_vocabulary" VALUES('537');
INSERT INTO "countersign_vocabulary" VALUES('9');
INSERT INTO "countersign_vocabulary" VALUES('9cda');
INSERT INTO "countersign_vocabulary" VALUES('a');
INSERT INTO "countersign_vocabulary" VALUES('af');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('appli');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('b2696a9b');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('c');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('cda');
INSERT INTO "countersign_vocabulary" VALUES('chang');
INSERT INTO "countersign_vocabulary" VALUES('check');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('d537c28f3d53');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('execution');
INSERT INTO "countersign_vocabulary" VALUES('f');
INSERT INTO "countersign_vocabulary" VALUES('fd');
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
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('0e84');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('31');
INSERT INTO "countersign_vocabulary" VALUES('31z');
INSERT INTO "countersign_vocabulary" VALUES('4a64');
INSERT INTO "countersign_vocabulary" VALUES('4e9a658b');
INSERT INTO "countersign_vocabulary" VALUES('64');
INSERT INTO "countersign_vocabulary" VALUES('658');
INSERT INTO "countersign_vocabulary" VALUES('84');
INSERT INTO "countersign_vocabulary" VALUES('92');
INSERT INTO "countersign_vocabulary" VALUES('96321');
INSERT INTO "countersign_vocabulary" VALUES('96321c92efa5');
INSERT INTO "countersign_vocabulary" VALUES('979');
INSERT INTO "countersign_vocabulary" VALUES('979f');
INSERT INTO "countersign_vocabulary" VALUES('and');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('e');
INSERT INTO "countersign_vocabulary" VALUES('efa');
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
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_finished_at ON countersign_execution (finished_at);
CREATE INDEX ix_countersign_execution_anomaly ON countersign_execution (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
COMMIT;
