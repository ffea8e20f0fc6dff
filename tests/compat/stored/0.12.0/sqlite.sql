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
INSERT INTO "countersign_event" VALUES(1,'0be1028c-6358-492a-971d-848dcf6871fb','b7281e41dee0695a6b53ad44','2027-01-10 01:00:56.000000','{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-10T01:00:56.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(2,'0be1028c-6358-492a-971d-848dcf6871fb','0a05c07cb9c4eafd6fb23403','2027-01-10 01:00:56.634303','{"actor": "countersign", "actorRole": "planner", "description": "", "status": "success", "time": "2027-01-10T01:00:56.634303Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(3,'0be1028c-6358-492a-971d-848dcf6871fb','a8ce403064bdf454167fe3da','2027-01-10 01:00:56.873330','{"actor": "countersign", "actorRole": "policy", "description": "", "status": "success", "time": "2027-01-10T01:00:56.873330Z", "title": "Approved automatically", "type": "decide"}');
INSERT INTO "countersign_event" VALUES(4,'0be1028c-6358-492a-971d-848dcf6871fb','1835c11a1d57e35d4fb8cb52','2027-01-10 01:00:57.134300','{"actor": "countersign", "actorRole": "executor", "description": "Pod/web-68679955d6-f9nbw @ commands, 156 ms", "status": "success", "time": "2027-01-10T01:00:57.134300Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(5,'copied from another store','5a517c5bf7c2deb1361769c03954e6da985c29007014e0337ea3733c6221200a','2027-01-10 01:01:08.828149','{}');
INSERT INTO "countersign_event" VALUES(6,'774ca197-3ef0-415b-a0f3-43cf4d92ed98','b983c0df1df2175e38eedd28','2027-01-10 01:01:12.000000','{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-10T01:01:12.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(7,'774ca197-3ef0-415b-a0f3-43cf4d92ed98','44dd736882ee728e0924ab21','2027-01-10 01:01:12.375988','{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment sqlite/web (1 pod)", "status": "success", "time": "2027-01-10T01:01:12.375988Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(8,'774ca197-3ef0-415b-a0f3-43cf4d92ed98','f853b0af5c4079cb43d9af19','2027-01-10 01:01:13.917686','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-10T01:01:13.917686Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(9,'774ca197-3ef0-415b-a0f3-43cf4d92ed98','1bbe33da8f3322c92ee18208','2027-01-10 01:01:15.329600','{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ sqlite, 1343 ms", "status": "success", "time": "2027-01-10T01:01:15.329600Z", "title": "Executed", "type": "exec"}');
INSERT INTO "countersign_event" VALUES(10,'85450887-55ce-4ef3-8b86-ff1b24c95194','c387f1210ffa9d40d77c58c5','2027-01-10 01:01:15.000000','{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-10T01:01:15.000000Z", "title": "Proposed", "type": "propose"}');
INSERT INTO "countersign_event" VALUES(11,'85450887-55ce-4ef3-8b86-ff1b24c95194','289d809955348cad855c0ebe','2027-01-10 01:01:15.880612','{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-10T01:01:15.880612Z", "title": "Planned", "type": "plan"}');
INSERT INTO "countersign_event" VALUES(12,'85450887-55ce-4ef3-8b86-ff1b24c95194','f052a728f1e36eb2823e5243','2027-01-10 01:01:17.379000','{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-10T01:01:17.379000Z", "title": "Approved", "type": "sign"}');
INSERT INTO "countersign_event" VALUES(13,'85450887-55ce-4ef3-8b86-ff1b24c95194','0cd2c7ea430372f27e264645','2027-01-10 01:01:17.599524','{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-10T01:01:17.599524Z", "title": "Failed", "type": "exec"}');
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
INSERT INTO "countersign_execution" VALUES('774ca197-3ef0-415b-a0f3-43cf4d92ed98','2027-01-10 01:01:15.316109','sqlite','RestartRollout','kube-pod-oom-killed-restart-rollout-d7b497e676','KubePodOOMKilled/9ea1363f15d4','{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 1.343, "finishedAt": "2027-01-10T01:01:15.316109Z", "id": "774ca197-3ef0-415b-a0f3-43cf4d92ed98", "incident": "inc-1", "namespace": "sqlite", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d7b497e676", "request": "repair", "success": true, "targets": ["sqlite/Deployment/web"]}');
INSERT INTO "countersign_execution" VALUES('85450887-55ce-4ef3-8b86-ff1b24c95194','2027-01-10 01:01:17.565689','sqlite','Scale',NULL,NULL,'{"disposition": "human_approved", "durationSeconds": 0.151, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-10T01:01:17.565689Z", "id": "85450887-55ce-4ef3-8b86-ff1b24c95194", "namespace": "sqlite", "operation": "Scale", "request": "failed", "success": false, "targets": ["sqlite/Deployment/cart"]}');
CREATE TABLE countersign_execution_target (
	target TEXT NOT NULL, 
	execution VARCHAR(253) NOT NULL, 
	PRIMARY KEY (target, execution), 
	FOREIGN KEY(execution) REFERENCES countersign_execution (id) ON DELETE CASCADE
);
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/web','774ca197-3ef0-415b-a0f3-43cf4d92ed98');
INSERT INTO "countersign_execution_target" VALUES('sqlite/Deployment/cart','85450887-55ce-4ef3-8b86-ff1b24c95194');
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
INSERT INTO "countersign_knowledge" VALUES(1,'0be1028c-6358-492a-971d-848dcf6871fb','2027-01-10 01:00:57.137293','commands','general','{"category": "general", "content": "# \u2705 Listed command\n\n- **Category**: general\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: The command has run. Exit status 0.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approval ID**: commands/listed (0be1028c-6358-492a-971d-848dcf6871fb)\n- **Outcome**: Change: Applied (at 2027-01-10T01:00:57Z)", "createdAt": "2027-01-10T01:00:57.137293Z", "createdBy": "auto_execute", "id": "0be1028c-6358-492a-971d-848dcf6871fb", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "success", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(2,'774ca197-3ef0-415b-a0f3-43cf4d92ed98','2027-01-10 01:01:15.332463','sqlite','memory','{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: sqlite/repair (774ca197-3ef0-415b-a0f3-43cf4d92ed98)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:15Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-10T01:01:15.332463Z", "createdBy": "approval_execution", "id": "774ca197-3ef0-415b-a0f3-43cf4d92ed98", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(3,'3f3ab610-4478-4112-9be1-fc6f3e021773','2027-01-10 01:01:15.429624','sqlite','memory','{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: sqlite/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-10T01:01:15.429624Z", "createdBy": "approval_execution", "id": "3f3ab610-4478-4112-9be1-fc6f3e021773", "namespace": "sqlite", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}');
INSERT INTO "countersign_knowledge" VALUES(4,'85450887-55ce-4ef3-8b86-ff1b24c95194','2027-01-10 01:01:17.601015','sqlite','general','{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: sqlite/failed (85450887-55ce-4ef3-8b86-ff1b24c95194)\n- **Outcome**: Change: None (at 2027-01-10T01:01:17Z)\n\n## Steps\n\n- Step 1 (Failed, changed nothing): Scale cart from 1 to 2 replicas\n\n## Rollback\n\n- Not needed: nothing was changed.\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-10T01:01:17.601015Z", "createdBy": "approval_execution", "id": "85450887-55ce-4ef3-8b86-ff1b24c95194", "namespace": "sqlite", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
CREATE TABLE countersign_knowledge_tag (
	tag TEXT NOT NULL, 
	entry INTEGER NOT NULL, 
	PRIMARY KEY (tag, entry), 
	FOREIGN KEY(entry) REFERENCES countersign_knowledge (number) ON DELETE CASCADE
);
INSERT INTO "countersign_knowledge_tag" VALUES('listed_command',1);
INSERT INTO "countersign_knowledge_tag" VALUES('success',1);
INSERT INTO "countersign_knowledge_tag" VALUES('general',1);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',2);
INSERT INTO "countersign_knowledge_tag" VALUES('success',2);
INSERT INTO "countersign_knowledge_tag" VALUES('memory',2);
INSERT INTO "countersign_knowledge_tag" VALUES('execution',2);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',3);
INSERT INTO "countersign_knowledge_tag" VALUES('success',3);
INSERT INTO "countersign_knowledge_tag" VALUES('memory',3);
INSERT INTO "countersign_knowledge_tag" VALUES('incident',3);
INSERT INTO "countersign_knowledge_tag" VALUES('human_approved',4);
INSERT INTO "countersign_knowledge_tag" VALUES('failure',4);
INSERT INTO "countersign_knowledge_tag" VALUES('general',4);
INSERT INTO "countersign_knowledge_tag" VALUES('execution',4);
INSERT INTO "countersign_knowledge_tag" VALUES('execution_failed',4);
CREATE TABLE countersign_knowledge_term (
	term TEXT NOT NULL, 
	entry INTEGER NOT NULL, 
	weight SMALLINT NOT NULL, 
	PRIMARY KEY (term, entry), 
	FOREIGN KEY(entry) REFERENCES countersign_knowledge (number) ON DELETE CASCADE
);
INSERT INTO "countersign_knowledge_term" VALUES('0',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('00',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('01',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('0be1028c',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('10',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('1028',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('10t01',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('2027',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('492',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('492a',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('57',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('57z',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6358',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('6871',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('848',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('848dcf6871fb',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('971',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('971d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('appli',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approval',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('approvedcommand',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('automatic',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('be',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('d',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('dcf',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('echo',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('exec',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('exit',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('fb',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('general',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('has',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('hello',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('high',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('id',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('list',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('of',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('outcom',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('policy',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('result',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('run',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('statu',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('success',1,2);
INSERT INTO "countersign_knowledge_term" VALUES('t',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('the',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('web',1,3);
INSERT INTO "countersign_knowledge_term" VALUES('z',1,1);
INSERT INTO "countersign_knowledge_term" VALUES('0',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('01',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('10',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('10t01',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('15',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('15z',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('197',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('1s',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('2027',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('3',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('3ef0',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('415',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('415b',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('43',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('43cf4d92ed98',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('774',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('774ca197',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('92',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('98',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('a',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('a0f3',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('and',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('appli',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('befor',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('ca',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('cf',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('check',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('d',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('ed',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('ef',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('f',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('for',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('grow',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('had',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('has',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('health',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('healthy',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('human',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('inc',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('incident',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('is',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('kill',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kub',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubepodoomkill',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('mad',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('memory',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('observ',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('of',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('only',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('oom',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('outcom',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('pod',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('readiness',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('ready',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('request',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('restart',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('result',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('s',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',2,2);
INSERT INTO "countersign_knowledge_term" VALUES('t',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('the',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('was',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('web',2,3);
INSERT INTO "countersign_knowledge_term" VALUES('z',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('不足',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('體不',2,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('4',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('5',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('alert',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('at',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('began',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('by',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('category',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('description',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('effectiveness',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('human',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('id',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('inc',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('incident',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('it',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('kill',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('kub',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubepodoomkill',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('memory',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('nam',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('oom',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('pod',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('repair',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('resolv',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('restart',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollout',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('success',3,2);
INSERT INTO "countersign_knowledge_term" VALUES('web',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('what',3,1);
INSERT INTO "countersign_knowledge_term" VALUES('不足',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('憶體',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('記憶',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('體不',3,3);
INSERT INTO "countersign_knowledge_term" VALUES('01',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('1',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('10',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('10t01',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('17',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('17z',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('2',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('2027',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('24',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('3',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('4',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('4ef3',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('55',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('55ce',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('8',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('85450887',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('86',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('8b86',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('95194',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('alic',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('and',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('api',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('approv',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('approval',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('at',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('b',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('by',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('c',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('cart',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('category',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('ce',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('chang',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('command',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('deployment',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('description',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('ef',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('execution',4,2);
INSERT INTO "countersign_knowledge_term" VALUES('fail',4,2);
INSERT INTO "countersign_knowledge_term" VALUES('failur',4,2);
INSERT INTO "countersign_knowledge_term" VALUES('ff',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('ff1b24c95194',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('from',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('general',4,2);
INSERT INTO "countersign_knowledge_term" VALUES('human',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('id',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('inject',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('kubectl',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('level',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('manually',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('medium',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('need',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('non',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('noon',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('not',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('noth',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('outcom',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('path',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('reject',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('repair',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('replica',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('request',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('result',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('risk',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('rollback',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('sal',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('scal',4,3);
INSERT INTO "countersign_knowledge_term" VALUES('server',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('sqlit',4,2);
INSERT INTO "countersign_knowledge_term" VALUES('step',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('t',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('the',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('to',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('was',4,1);
INSERT INTO "countersign_knowledge_term" VALUES('z',4,1);
CREATE TABLE countersign_occurrence (
	id VARCHAR(253) NOT NULL, 
	anomaly TEXT NOT NULL, 
	namespace TEXT NOT NULL, 
	at DATETIME NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_occurrence" VALUES('3f3ab610-4478-4112-9be1-fc6f3e021773','KubePodOOMKilled/9ea1363f15d4','sqlite','2027-01-10 01:01:10.000000');
CREATE TABLE countersign_request (
	id VARCHAR(253) NOT NULL, 
	ended_at DATETIME NOT NULL, 
	namespace TEXT NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (id)
);
INSERT INTO "countersign_request" VALUES('207b621a-c48f-41d7-a2cb-05ea61ae7a9c','2027-01-10 01:01:20.735858','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:19Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-10T01:01:20Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:19Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:20Z"}],"name":"denied","namespace":"sqlite","resourceVersion":"554","uid":"207b621a-c48f-41d7-a2cb-05ea61ae7a9c"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:9413680d1e8dc033d448a7fb22efc3394b27cfded6fcf4f37d69ed7c76fa858e","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:19.161627Z","message":"Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:19.161627Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:20.735858Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:19.406557Z","message":"Denied by bob: Not today.","reason":"Denied","status":"False","type":"Ready"},{"lastTransitionTime":"2027-01-10T01:01:20.736486Z","message":"Denied by bob: Not today.","reason":"Denied","status":"True","type":"Stalled"}],"expiresAt":"2027-01-17T01:01:19.000000Z","lifetime":{"seconds":604800,"since":"2027-01-10T01:01:19.000000Z"},"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:9413680d1e8dc033d448a7fb22efc3394b27cfded6fcf4f37d69ed7c76fa858e","managedBy":[],"oneAction":true,"plannedAt":"2027-01-10T01:01:19.161627Z","revision":1,"riskReasons":["the number of replicas changes"],"safeguards":{"observeSeconds":1,"rollback":true,"rollbackByDefault":true},"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":9,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"},"pods":0,"reachesNode":false,"risk":"medium","rollback":true,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"774ca197-3ef0-415b-a0f3-43cf4d92ed98","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"525","uid":"e7fc62ff-118c-4549-8c8b-2227ec5f6525"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-10T01:01:19.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure","status":"success","time":"2027-01-10T01:01:19.161627Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-10T01:01:20.735858Z","title":"Denied","type":"decide"}],"uid":"207b621a-c48f-41d7-a2cb-05ea61ae7a9c"}}');
INSERT INTO "countersign_request" VALUES('85450887-55ce-4ef3-8b86-ff1b24c95194','2027-01-10 01:01:17.599524','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:15Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-10T01:01:17Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:15Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:17Z"}],"name":"failed","namespace":"sqlite","resourceVersion":"547","uid":"85450887-55ce-4ef3-8b86-ff1b24c95194"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:5d34f36392f494387a5e63054c7012e0965b318dce33ec73aedbf92a6a81543d","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-10T01:01:17.379000Z","attempts":[{"error":"injected","finishedAt":"2027-01-10T01:01:17.565689Z","startedAt":"2027-01-10T01:01:17.414730Z","transient":false}],"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:15.880612Z","message":"Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:17.379000Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:17.599524Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-10T01:01:17.599524Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:17.637491Z","message":"table countersign_knowledge, id 85450887-55ce-4ef3-8b86-ff1b24c95194","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"},{"lastTransitionTime":"2027-01-10T01:01:16.033461Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","reason":"Failed","status":"False","type":"Ready"},{"lastTransitionTime":"2027-01-10T01:01:17.639181Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","reason":"Failed","status":"True","type":"Stalled"}],"effects":{"knowledge":{"since":"2027-01-10T01:01:17.637491Z","state":"Done"}},"expiresAt":"2027-01-17T01:01:15.000000Z","knowledge":{"entry":"85450887-55ce-4ef3-8b86-ff1b24c95194","location":"table countersign_knowledge, id 85450887-55ce-4ef3-8b86-ff1b24c95194","store":"sql"},"lifetime":{"seconds":604800,"since":"2027-01-10T01:01:15.000000Z"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-10T01:01:17.599524Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:5d34f36392f494387a5e63054c7012e0965b318dce33ec73aedbf92a6a81543d","managedBy":[],"oneAction":true,"plannedAt":"2027-01-10T01:01:15.880612Z","revision":1,"riskReasons":["the number of replicas changes"],"safeguards":{"observeSeconds":1,"rollback":true,"rollbackByDefault":true},"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":9,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"},"pods":0,"reachesNode":false,"risk":"medium","rollback":true,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment sqlite/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"sqlite","resourceVersion":"488","uid":"0c7166a1-1768-480e-a950-da78e0593a05"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"sqlite"},"type":"Scale"}}],"summary":"Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"progress":{"checks":[],"failure":{"cause":"ActionFailed","message":"The API server rejected the change: injected","reason":"Blocked","rollBack":true,"step":0},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"rollback":[],"steps":[{"changed":false,"message":"The API server rejected the change: injected","startedAt":"2027-01-10T01:01:17.497929Z","state":"Failed","step":0}],"urlChecks":[],"writer":"4665dd2a553f4f92"},"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":151,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment sqlite/cart":"884a14fd2268fb6b"},"steps":[],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-10T01:01:15.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure","status":"success","time":"2027-01-10T01:01:15.880612Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-10T01:01:17.379000Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-10T01:01:17.599524Z","title":"Failed","type":"exec"}],"uid":"85450887-55ce-4ef3-8b86-ff1b24c95194","workloads":[{"baseline":{"at":"2027-01-10T01:01:17.419605Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/cart","ready":1,"readyChanges":[]}]}}');
INSERT INTO "countersign_request" VALUES('774ca197-3ef0-415b-a0f3-43cf4d92ed98','2027-01-10 01:01:15.329600','sqlite','{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:12Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-10T01:01:13Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:12Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:15Z"}],"name":"repair","namespace":"sqlite","resourceVersion":"535","uid":"774ca197-3ef0-415b-a0f3-43cf4d92ed98"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:66b2859daa6f3682a2b7d30c3b1e5583b074a93b875baa9c789bffeef50e4c59","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-10T01:01:13.917686Z","attempts":[{"finishedAt":"2027-01-10T01:01:15.316109Z","startedAt":"2027-01-10T01:01:13.973457Z"}],"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:12.375988Z","message":"Restart Deployment sqlite/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:13.917686Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:14.268735Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-10T01:01:15.329600Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-10T01:01:15.329600Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:15.556113Z","message":"table countersign_knowledge, id 774ca197-3ef0-415b-a0f3-43cf4d92ed98","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"},{"lastTransitionTime":"2027-01-10T01:01:15.392621Z","message":"The request is Succeeded.","reason":"Succeeded","status":"True","type":"Ready"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-10T01:01:15.490550Z","state":"Done"},"knowledge":{"since":"2027-01-10T01:01:15.390678Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.","since":"2027-01-10T01:01:15.556113Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.","since":"2027-01-10T01:01:15.527009Z","state":"Done"}},"expiresAt":"2027-01-17T01:01:12.000000Z","knowledge":{"entry":"774ca197-3ef0-415b-a0f3-43cf4d92ed98","location":"table countersign_knowledge, id 774ca197-3ef0-415b-a0f3-43cf4d92ed98","store":"sql"},"lifetime":{"seconds":604800,"since":"2027-01-10T01:01:12.000000Z"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-10T01:01:15.329600Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment sqlite/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment sqlite/web: 1 pod"]},"digest":"sha256:66b2859daa6f3682a2b7d30c3b1e5583b074a93b875baa9c789bffeef50e4c59","managedBy":[],"noRollback":{"reason":"NoReverse"},"plannedAt":"2027-01-10T01:01:12.375988Z","revision":1,"riskReasons":["pods may be replaced"],"safeguards":{"observeSeconds":1},"steps":[{"affects":[{"how":"Spec","name":"Deployment sqlite/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"sqlite"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment sqlite/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"sqlite","resourceVersion":"486","uid":"e7fc62ff-118c-4549-8c8b-2227ec5f6525"}}],"summary":"Restart Deployment sqlite/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"progress":{"checks":[],"observation":"Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.","observedSince":"2027-01-10T01:01:14.264423Z","observedUntil":"2027-01-10T01:01:15.264423Z","podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"rollback":[],"steps":[{"changed":true,"message":"1 of 1 replicas are available","startedAt":"2027-01-10T01:01:14.036026Z","state":"Succeeded","step":0,"updatedPods":1,"verified":true,"verifyingSince":"2027-01-10T01:01:14.229679Z"}],"urlChecks":[],"writer":"9196433330ae3deb"},"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":1343,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment sqlite/web":"884a14fd2268fb6b"},"steps":[],"workloads":[{"desired":1,"name":"Deployment sqlite/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-10T01:01:12.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment sqlite/web (1 pod)","status":"success","time":"2027-01-10T01:01:12.375988Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-10T01:01:13.917686Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ sqlite, 1343 ms","status":"success","time":"2027-01-10T01:01:15.329600Z","title":"Executed","type":"exec"}],"uid":"774ca197-3ef0-415b-a0f3-43cf4d92ed98","workloads":[{"baseline":{"at":"2027-01-10T01:01:13.986697Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment sqlite/web","ready":1,"readyChanges":[]}]}}');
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
INSERT INTO "countersign_vocabulary" VALUES('00');
INSERT INTO "countersign_vocabulary" VALUES('01');
INSERT INTO "countersign_vocabulary" VALUES('0be1028c');
INSERT INTO "countersign_vocabulary" VALUES('10');
INSERT INTO "countersign_vocabulary" VALUES('1028');
INSERT INTO "countersign_vocabulary" VALUES('10t01');
INSERT INTO "countersign_vocabulary" VALUES('2027');
INSERT INTO "countersign_vocabulary" VALUES('492');
INSERT INTO "countersign_vocabulary" VALUES('492a');
INSERT INTO "countersign_vocabulary" VALUES('57');
INSERT INTO "countersign_vocabulary" VALUES('57z');
INSERT INTO "countersign_vocabulary" VALUES('6358');
INSERT INTO "countersign_vocabulary" VALUES('6871');
INSERT INTO "countersign_vocabulary" VALUES('848');
INSERT INTO "countersign_vocabulary" VALUES('848dcf6871fb');
INSERT INTO "countersign_vocabulary" VALUES('971');
INSERT INTO "countersign_vocabulary" VALUES('971d');
INSERT INTO "countersign_vocabulary" VALUES('a');
INSERT INTO "countersign_vocabulary" VALUES('appli');
INSERT INTO "countersign_vocabulary" VALUES('approv');
INSERT INTO "countersign_vocabulary" VALUES('approval');
INSERT INTO "countersign_vocabulary" VALUES('approvedcommand');
INSERT INTO "countersign_vocabulary" VALUES('at');
INSERT INTO "countersign_vocabulary" VALUES('automatic');
INSERT INTO "countersign_vocabulary" VALUES('be');
INSERT INTO "countersign_vocabulary" VALUES('c');
INSERT INTO "countersign_vocabulary" VALUES('category');
INSERT INTO "countersign_vocabulary" VALUES('chang');
INSERT INTO "countersign_vocabulary" VALUES('command');
INSERT INTO "countersign_vocabulary" VALUES('d');
INSERT INTO "countersign_vocabulary" VALUES('dcf');
INSERT INTO "countersign_vocabulary" VALUES('deployment');
INSERT INTO "countersign_vocabulary" VALUES('echo');
INSERT INTO "countersign_vocabulary" VALUES('exec');
INSERT INTO "countersign_vocabulary" VALUES('exit');
INSERT INTO "countersign_vocabulary" VALUES('fb');
INSERT INTO "countersign_vocabulary" VALUES('general');
INSERT INTO "countersign_vocabulary" VALUES('has');
INSERT INTO "countersign_vocabulary" VALUES('hello');
INSERT INTO "countersign_vocabulary" VALUES('high');
INSERT INTO "countersign_vocabulary" VALUES('id');
INSERT INTO "countersign_vocabulary" VALUES('kubectl');
INSERT INTO "countersign_vocabulary" VALUES('level');
INSERT INTO "countersign_vocabulary" VALUES('list');
INSERT INTO "countersign_vocabulary" VALUES('of');
INSERT INTO "countersign_vocabulary" VALUES('outcom');
INSERT INTO "countersign_vocabulary" VALUES('path');
INSERT INTO "countersign_vocabulary" VALUES('policy');
INSERT INTO "countersign_vocabulary" VALUES('result');
INSERT INTO "countersign_vocabulary" VALUES('risk');
INSERT INTO "countersign_vocabulary" VALUES('run');
INSERT INTO "countersign_vocabulary" VALUES('statu');
INSERT INTO "countersign_vocabulary" VALUES('success');
INSERT INTO "countersign_vocabulary" VALUES('t');
INSERT INTO "countersign_vocabulary" VALUES('the');
INSERT INTO "countersign_vocabulary" VALUES('web');
INSERT INTO "countersign_vocabulary" VALUES('z');
INSERT INTO "countersign_vocabulary" VALUES('1');
INSERT INTO "countersign_vocabulary" VALUES('15');
INSERT INTO "countersign_vocabulary" VALUES('15z');
INSERT INTO "countersign_vocabulary" VALUES('197');
INSERT INTO "countersign_vocabulary" VALUES('1s');
INSERT INTO "countersign_vocabulary" VALUES('3');
INSERT INTO "countersign_vocabulary" VALUES('3ef0');
INSERT INTO "countersign_vocabulary" VALUES('4');
INSERT INTO "countersign_vocabulary" VALUES('415');
INSERT INTO "countersign_vocabulary" VALUES('415b');
INSERT INTO "countersign_vocabulary" VALUES('43');
INSERT INTO "countersign_vocabulary" VALUES('43cf4d92ed98');
INSERT INTO "countersign_vocabulary" VALUES('774');
INSERT INTO "countersign_vocabulary" VALUES('774ca197');
INSERT INTO "countersign_vocabulary" VALUES('92');
INSERT INTO "countersign_vocabulary" VALUES('98');
INSERT INTO "countersign_vocabulary" VALUES('a0f3');
INSERT INTO "countersign_vocabulary" VALUES('alert');
INSERT INTO "countersign_vocabulary" VALUES('alic');
INSERT INTO "countersign_vocabulary" VALUES('and');
INSERT INTO "countersign_vocabulary" VALUES('b');
INSERT INTO "countersign_vocabulary" VALUES('befor');
INSERT INTO "countersign_vocabulary" VALUES('by');
INSERT INTO "countersign_vocabulary" VALUES('ca');
INSERT INTO "countersign_vocabulary" VALUES('cf');
INSERT INTO "countersign_vocabulary" VALUES('check');
INSERT INTO "countersign_vocabulary" VALUES('description');
INSERT INTO "countersign_vocabulary" VALUES('ed');
INSERT INTO "countersign_vocabulary" VALUES('ef');
INSERT INTO "countersign_vocabulary" VALUES('execution');
INSERT INTO "countersign_vocabulary" VALUES('f');
INSERT INTO "countersign_vocabulary" VALUES('for');
INSERT INTO "countersign_vocabulary" VALUES('grow');
INSERT INTO "countersign_vocabulary" VALUES('had');
INSERT INTO "countersign_vocabulary" VALUES('health');
INSERT INTO "countersign_vocabulary" VALUES('healthy');
INSERT INTO "countersign_vocabulary" VALUES('human');
INSERT INTO "countersign_vocabulary" VALUES('inc');
INSERT INTO "countersign_vocabulary" VALUES('incident');
INSERT INTO "countersign_vocabulary" VALUES('is');
INSERT INTO "countersign_vocabulary" VALUES('kill');
INSERT INTO "countersign_vocabulary" VALUES('kub');
INSERT INTO "countersign_vocabulary" VALUES('kubepodoomkill');
INSERT INTO "countersign_vocabulary" VALUES('mad');
INSERT INTO "countersign_vocabulary" VALUES('manually');
INSERT INTO "countersign_vocabulary" VALUES('medium');
INSERT INTO "countersign_vocabulary" VALUES('memory');
INSERT INTO "countersign_vocabulary" VALUES('nam');
INSERT INTO "countersign_vocabulary" VALUES('observ');
INSERT INTO "countersign_vocabulary" VALUES('only');
INSERT INTO "countersign_vocabulary" VALUES('oom');
INSERT INTO "countersign_vocabulary" VALUES('pod');
INSERT INTO "countersign_vocabulary" VALUES('readiness');
INSERT INTO "countersign_vocabulary" VALUES('ready');
INSERT INTO "countersign_vocabulary" VALUES('repair');
INSERT INTO "countersign_vocabulary" VALUES('request');
INSERT INTO "countersign_vocabulary" VALUES('restart');
INSERT INTO "countersign_vocabulary" VALUES('rollout');
INSERT INTO "countersign_vocabulary" VALUES('s');
INSERT INTO "countersign_vocabulary" VALUES('sqlit');
INSERT INTO "countersign_vocabulary" VALUES('was');
INSERT INTO "countersign_vocabulary" VALUES('不足');
INSERT INTO "countersign_vocabulary" VALUES('憶體');
INSERT INTO "countersign_vocabulary" VALUES('記憶');
INSERT INTO "countersign_vocabulary" VALUES('體不');
INSERT INTO "countersign_vocabulary" VALUES('5');
INSERT INTO "countersign_vocabulary" VALUES('began');
INSERT INTO "countersign_vocabulary" VALUES('effectiveness');
INSERT INTO "countersign_vocabulary" VALUES('it');
INSERT INTO "countersign_vocabulary" VALUES('noon');
INSERT INTO "countersign_vocabulary" VALUES('resolv');
INSERT INTO "countersign_vocabulary" VALUES('what');
INSERT INTO "countersign_vocabulary" VALUES('17');
INSERT INTO "countersign_vocabulary" VALUES('17z');
INSERT INTO "countersign_vocabulary" VALUES('2');
INSERT INTO "countersign_vocabulary" VALUES('24');
INSERT INTO "countersign_vocabulary" VALUES('4ef3');
INSERT INTO "countersign_vocabulary" VALUES('55');
INSERT INTO "countersign_vocabulary" VALUES('55ce');
INSERT INTO "countersign_vocabulary" VALUES('8');
INSERT INTO "countersign_vocabulary" VALUES('85450887');
INSERT INTO "countersign_vocabulary" VALUES('86');
INSERT INTO "countersign_vocabulary" VALUES('8b86');
INSERT INTO "countersign_vocabulary" VALUES('95194');
INSERT INTO "countersign_vocabulary" VALUES('api');
INSERT INTO "countersign_vocabulary" VALUES('cart');
INSERT INTO "countersign_vocabulary" VALUES('ce');
INSERT INTO "countersign_vocabulary" VALUES('fail');
INSERT INTO "countersign_vocabulary" VALUES('failur');
INSERT INTO "countersign_vocabulary" VALUES('ff');
INSERT INTO "countersign_vocabulary" VALUES('ff1b24c95194');
INSERT INTO "countersign_vocabulary" VALUES('from');
INSERT INTO "countersign_vocabulary" VALUES('inject');
INSERT INTO "countersign_vocabulary" VALUES('need');
INSERT INTO "countersign_vocabulary" VALUES('non');
INSERT INTO "countersign_vocabulary" VALUES('not');
INSERT INTO "countersign_vocabulary" VALUES('noth');
INSERT INTO "countersign_vocabulary" VALUES('reject');
INSERT INTO "countersign_vocabulary" VALUES('replica');
INSERT INTO "countersign_vocabulary" VALUES('rollback');
INSERT INTO "countersign_vocabulary" VALUES('sal');
INSERT INTO "countersign_vocabulary" VALUES('scal');
INSERT INTO "countersign_vocabulary" VALUES('server');
INSERT INTO "countersign_vocabulary" VALUES('step');
INSERT INTO "countersign_vocabulary" VALUES('to');
CREATE INDEX ix_countersign_knowledge_created_at ON countersign_knowledge (created_at);
CREATE INDEX ix_countersign_knowledge_tag_entry ON countersign_knowledge_tag (entry);
CREATE INDEX ix_countersign_knowledge_term_entry ON countersign_knowledge_term (entry);
CREATE INDEX ix_countersign_execution_finished_at ON countersign_execution (finished_at);
CREATE INDEX ix_countersign_execution_anomaly ON countersign_execution (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_playbook ON countersign_execution (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_operation ON countersign_execution (operation, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON countersign_execution_target (execution);
CREATE INDEX ix_countersign_occurrence_anomaly ON countersign_occurrence (anomaly, at);
CREATE INDEX ix_countersign_request_ended_at ON countersign_request (ended_at);
CREATE INDEX ix_countersign_request_namespace ON countersign_request (namespace, ended_at);
COMMIT;
