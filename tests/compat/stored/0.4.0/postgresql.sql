SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.countersign_event (
    number bigint NOT NULL,
    record character varying(253) NOT NULL,
    digest character varying(64) NOT NULL,
    "time" timestamp with time zone NOT NULL,
    document text NOT NULL
);
CREATE SEQUENCE public.countersign_event_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.countersign_event_number_seq OWNED BY public.countersign_event.number;
CREATE TABLE public.countersign_execution (
    id character varying(253) NOT NULL,
    finished_at timestamp with time zone NOT NULL,
    namespace text NOT NULL,
    operation text NOT NULL,
    playbook text,
    anomaly text,
    document text NOT NULL
);
CREATE TABLE public.countersign_execution_target (
    target text NOT NULL,
    execution character varying(253) NOT NULL
);
CREATE TABLE public.countersign_knowledge (
    number bigint NOT NULL,
    id character varying(253) NOT NULL,
    created_at timestamp with time zone NOT NULL,
    namespace text NOT NULL,
    category text NOT NULL,
    document text NOT NULL
);
CREATE SEQUENCE public.countersign_knowledge_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.countersign_knowledge_number_seq OWNED BY public.countersign_knowledge.number;
CREATE TABLE public.countersign_knowledge_tag (
    tag text NOT NULL,
    entry bigint NOT NULL
);
CREATE TABLE public.countersign_knowledge_term (
    term text NOT NULL,
    entry bigint NOT NULL,
    weight smallint NOT NULL
);
CREATE TABLE public.countersign_occurrence (
    id character varying(253) NOT NULL,
    anomaly text NOT NULL,
    namespace text NOT NULL,
    at timestamp with time zone NOT NULL
);
CREATE TABLE public.countersign_request (
    id character varying(253) NOT NULL,
    ended_at timestamp with time zone NOT NULL,
    namespace text NOT NULL,
    document text NOT NULL
);
CREATE TABLE public.countersign_schema (
    version_num character varying(32) NOT NULL
);
CREATE TABLE public.countersign_vocabulary (
    term text NOT NULL
);
ALTER TABLE ONLY public.countersign_event ALTER COLUMN number SET DEFAULT nextval('public.countersign_event_number_seq'::regclass);
ALTER TABLE ONLY public.countersign_knowledge ALTER COLUMN number SET DEFAULT nextval('public.countersign_knowledge_number_seq'::regclass);
INSERT INTO public.countersign_event VALUES
	(1, '5cfaf05a-d30c-400d-a8a4-473060df5902', 'a378f0f982608c9c602c0ce1', '2026-12-28 07:49:25+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2026-12-28T07:49:25.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '5cfaf05a-d30c-400d-a8a4-473060df5902', '5c5660b6f3c3017c55699430', '2026-12-28 07:49:25.394253+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2026-12-28T07:49:25.394253Z", "title": "Planned", "type": "plan"}'),
	(3, '5cfaf05a-d30c-400d-a8a4-473060df5902', 'aabdfb09235f5fe9e0404f35', '2026-12-28 07:49:27.257557+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:49:27.257557Z", "title": "Approved", "type": "sign"}'),
	(4, '5cfaf05a-d30c-400d-a8a4-473060df5902', '5fa0ee5e015b9547c1fce7dd', '2026-12-28 07:49:27.439051+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 139 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-28T07:49:27.439051Z", "title": "Executed", "type": "exec"}'),
	(5, 'bc7cd810-b784-4198-9660-d97df448498b', '585aa2f26e7f2117960c232c', '2026-12-28 07:49:30+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-28T07:49:30.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, 'bc7cd810-b784-4198-9660-d97df448498b', 'c248891d599e1b48913d1593', '2026-12-28 07:49:30.216187+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:49:30.216187Z", "title": "Planned", "type": "plan"}'),
	(7, 'bc7cd810-b784-4198-9660-d97df448498b', '540b15e7ddd944c538439053', '2026-12-28 07:49:32.091068+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:49:32.091068Z", "title": "Approved", "type": "sign"}'),
	(8, 'bc7cd810-b784-4198-9660-d97df448498b', 'c5965040df73125ea8b7a7ea', '2026-12-28 07:49:32.314946+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-28T07:49:32.314946Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('5cfaf05a-d30c-400d-a8a4-473060df5902', '2026-12-28 07:49:27.436526+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.139, "finishedAt": "2026-12-28T07:49:27.436526Z", "id": "5cfaf05a-d30c-400d-a8a4-473060df5902", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('bc7cd810-b784-4198-9660-d97df448498b', '2026-12-28 07:49:32.314664+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.168, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-28T07:49:32.314664Z", "id": "bc7cd810-b784-4198-9660-d97df448498b", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '5cfaf05a-d30c-400d-a8a4-473060df5902'),
	('postgresql/Deployment/cart', 'bc7cd810-b784-4198-9660-d97df448498b');
INSERT INTO public.countersign_knowledge VALUES
	(1, '5cfaf05a-d30c-400d-a8a4-473060df5902', '2026-12-28 07:49:27.44395+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (5cfaf05a-d30c-400d-a8a4-473060df5902)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2026-12-28T07:49:27.443950Z", "createdBy": "approval_execution", "id": "5cfaf05a-d30c-400d-a8a4-473060df5902", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, '561c10a1-f182-4abe-b7d1-0ba4374dfe11', '2026-12-28 07:49:27.589269+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-28T07:49:27.589269Z", "createdBy": "approval_execution", "id": "561c10a1-f182-4abe-b7d1-0ba4374dfe11", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, 'bc7cd810-b784-4198-9660-d97df448498b', '2026-12-28 07:49:32.315671+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (bc7cd810-b784-4198-9660-d97df448498b)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-28T07:49:32.315671Z", "createdBy": "approval_execution", "id": "bc7cd810-b784-4198-9660-d97df448498b", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
INSERT INTO public.countersign_knowledge_tag VALUES
	('human_approved', 1),
	('success', 1),
	('memory', 1),
	('execution', 1),
	('human_approved', 2),
	('success', 2),
	('memory', 2),
	('incident', 2),
	('human_approved', 3),
	('failure', 3),
	('general', 3),
	('execution', 3),
	('execution_failed', 3);
INSERT INTO public.countersign_knowledge_term VALUES
	('05', 1, 1),
	('1', 1, 2),
	('30', 1, 1),
	('4', 1, 1),
	('400', 1, 1),
	('400d', 1, 1),
	('473060', 1, 1),
	('473060df5902', 1, 1),
	('5', 1, 1),
	('5902', 1, 1),
	('5cfaf05a', 1, 1),
	('8', 1, 1),
	('a', 1, 1),
	('a8a4', 1, 1),
	('affect', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('are', 1, 1),
	('availabl', 1, 1),
	('by', 1, 1),
	('c', 1, 1),
	('category', 1, 1),
	('cfaf', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('d30c', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('df', 1, 1),
	('don', 1, 1),
	('execution', 1, 2),
	('grow', 1, 1),
	('human', 1, 3),
	('id', 1, 1),
	('inc', 1, 2),
	('incident', 1, 1),
	('kill', 1, 3),
	('kub', 1, 3),
	('kubectl', 1, 3),
	('kubepodoomkill', 1, 3),
	('level', 1, 1),
	('link', 1, 1),
	('manually', 1, 1),
	('medium', 1, 1),
	('memory', 1, 2),
	('nam', 1, 1),
	('not', 1, 1),
	('of', 1, 1),
	('oom', 1, 3),
	('path', 1, 1),
	('pod', 1, 3),
	('postgresql', 1, 2),
	('repair', 1, 3),
	('replica', 1, 1),
	('restart', 1, 3),
	('result', 1, 1),
	('risk', 1, 1),
	('rollout', 1, 3),
	('servic', 1, 1),
	('success', 1, 2),
	('web', 1, 3),
	('不足', 1, 1),
	('憶體', 1, 1),
	('記憶', 1, 1),
	('體不', 1, 1),
	('1', 2, 2),
	('4', 2, 1),
	('5', 2, 1),
	('affect', 2, 1),
	('alert', 2, 1),
	('approv', 2, 2),
	('at', 2, 3),
	('began', 2, 3),
	('by', 2, 1),
	('category', 2, 1),
	('deployment', 2, 1),
	('description', 2, 1),
	('effectiveness', 2, 1),
	('human', 2, 2),
	('id', 2, 1),
	('inc', 2, 2),
	('incident', 2, 3),
	('it', 2, 3),
	('kill', 2, 3),
	('kub', 2, 3),
	('kubectl', 2, 1),
	('kubepodoomkill', 2, 3),
	('link', 2, 1),
	('memory', 2, 2),
	('nam', 2, 1),
	('noon', 2, 3),
	('not', 2, 1),
	('oom', 2, 3),
	('pod', 2, 3),
	('postgresql', 2, 2),
	('repair', 2, 2),
	('resolv', 2, 3),
	('restart', 2, 1),
	('rollout', 2, 1),
	('servic', 2, 1),
	('success', 2, 2),
	('web', 2, 3),
	('what', 2, 1),
	('不足', 2, 3),
	('憶體', 2, 3),
	('記憶', 2, 3),
	('體不', 2, 3),
	('2', 3, 3),
	('4198', 3, 1),
	('448498', 3, 1),
	('7', 3, 1),
	('784', 3, 1),
	('810', 3, 1),
	('9660', 3, 1),
	('97', 3, 1),
	('affect', 3, 1),
	('alert', 3, 1),
	('alic', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('b784', 3, 1),
	('bc', 3, 1),
	('bc7cd810', 3, 1),
	('by', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('cd', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('d', 3, 1),
	('d97df448498b', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('df', 3, 1),
	('execution', 3, 2),
	('fail', 3, 2),
	('failur', 3, 2),
	('general', 3, 2),
	('human', 3, 3),
	('id', 3, 1),
	('incident', 3, 1),
	('inject', 3, 1),
	('kubectl', 3, 3),
	('level', 3, 1),
	('link', 3, 1),
	('manually', 3, 1),
	('medium', 3, 1),
	('nam', 3, 1),
	('non', 3, 1),
	('noon', 3, 1),
	('not', 3, 1),
	('path', 3, 1),
	('postgresql', 3, 2),
	('reject', 3, 1),
	('repair', 3, 3),
	('replica', 3, 3),
	('result', 3, 1),
	('risk', 3, 1),
	('sal', 3, 1),
	('scal', 3, 3),
	('server', 3, 1),
	('servic', 3, 1),
	('the', 3, 1);
INSERT INTO public.countersign_occurrence VALUES
	('561c10a1-f182-4abe-b7d1-0ba4374dfe11', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2026-12-28 07:49:23+00');
INSERT INTO public.countersign_request VALUES
	('1812f73a-5530-4f46-9653-d6f81f763589', '2026-12-28 07:49:38.317996+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:49:35Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2026-12-28T07:49:38Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:49:35Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:49:38Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"598","uid":"1812f73a-5530-4f46-9653-d6f81f763589"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:a74509f6375c046ce04a4668c20950383745d0cb76cb3c889927d49ba920be53","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:49:35.862117Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:49:35.862117Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:49:38.317996Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:a74509f6375c046ce04a4668c20950383745d0cb76cb3c889927d49ba920be53","plannedAt":"2026-12-28T07:49:35.862117Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"5cfaf05a-d30c-400d-a8a4-473060df5902","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"576","uid":"8e76bbe5-68e4-423d-b99d-079bcff5f0be"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2026-12-28T07:49:35.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2026-12-28T07:49:35.862117Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2026-12-28T07:49:38.317996Z","title":"Denied","type":"decide"}],"uid":"1812f73a-5530-4f46-9653-d6f81f763589"}}'),
	('bc7cd810-b784-4198-9660-d97df448498b', '2026-12-28 07:49:32.314946+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:49:30Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-28T07:49:32Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:49:30Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:49:32Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"591","uid":"bc7cd810-b784-4198-9660-d97df448498b"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:ef3e9c6e72ee4dc68493997168271c970dc464dff394378d0f4d73308367fe03","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-28T07:49:32.091068Z","attempts":[{"error":"injected","finishedAt":"2026-12-28T07:49:32.314664Z","startedAt":"2026-12-28T07:49:32.146477Z","transient":false}],"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:49:30.216187Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:49:32.091068Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:49:32.314946Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2026-12-28T07:49:32.314946Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-28T07:49:32.412032Z","message":"table countersign_knowledge, id bc7cd810-b784-4198-9660-d97df448498b","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2026-12-28T07:49:32.412032Z","state":"Done"}},"knowledge":{"entry":"bc7cd810-b784-4198-9660-d97df448498b","location":"table countersign_knowledge, id bc7cd810-b784-4198-9660-d97df448498b","store":"sql"},"message":"The API server rejected the change: injected","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:ef3e9c6e72ee4dc68493997168271c970dc464dff394378d0f4d73308367fe03","plannedAt":"2026-12-28T07:49:30.216187Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"541","uid":"b19d514b-02a6-42cf-9fb7-aa0e4920e11b"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":168,"message":"The API server rejected the change: injected","podSpecs":{},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2026-12-28T07:49:30.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2026-12-28T07:49:30.216187Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-28T07:49:32.091068Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected","status":"error","time":"2026-12-28T07:49:32.314946Z","title":"Failed","type":"exec"}],"uid":"bc7cd810-b784-4198-9660-d97df448498b"}}'),
	('5cfaf05a-d30c-400d-a8a4-473060df5902', '2026-12-28 07:49:27.439051+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-28T07:49:25Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-28T07:49:27Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-28T07:49:25Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-28T07:49:27Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"582","uid":"5cfaf05a-d30c-400d-a8a4-473060df5902"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:6881c988e7e2d4363b4cde50be0bee19daea48d7405662fa3b920ba4da74194a","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-28T07:49:27.257557Z","attempts":[{"finishedAt":"2026-12-28T07:49:27.436526Z","startedAt":"2026-12-28T07:49:27.297955Z"}],"completedOn":"2026-12-28","conditions":[{"lastTransitionTime":"2026-12-28T07:49:25.394253Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-28T07:49:27.257557Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-28T07:49:27.439051Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2026-12-28T07:49:27.439051Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2026-12-28T07:49:27.439051Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-28T07:49:27.718199Z","message":"table countersign_knowledge, id 5cfaf05a-d30c-400d-a8a4-473060df5902","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2026-12-28T07:49:27.664015Z","state":"Done"},"knowledge":{"since":"2026-12-28T07:49:27.549462Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2026-12-28T07:49:27.718199Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2026-12-28T07:49:27.700485Z","state":"Done"}},"knowledge":{"entry":"5cfaf05a-d30c-400d-a8a4-473060df5902","location":"table countersign_knowledge, id 5cfaf05a-d30c-400d-a8a4-473060df5902","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:6881c988e7e2d4363b4cde50be0bee19daea48d7405662fa3b920ba4da74194a","plannedAt":"2026-12-28T07:49:25.394253Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"538","uid":"8e76bbe5-68e4-423d-b99d-079bcff5f0be"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":139,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2026-12-28T07:49:25.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2026-12-28T07:49:25.394253Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-28T07:49:27.257557Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 139 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","status":"success","time":"2026-12-28T07:49:27.439051Z","title":"Executed","type":"exec"}],"uid":"5cfaf05a-d30c-400d-a8a4-473060df5902"}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('05'),
	('1'),
	('30'),
	('4'),
	('400'),
	('400d'),
	('473060'),
	('473060df5902'),
	('5'),
	('5902'),
	('5cfaf05a'),
	('8'),
	('a'),
	('a8a4'),
	('affect'),
	('alert'),
	('alic'),
	('approv'),
	('approval'),
	('are'),
	('availabl'),
	('by'),
	('c'),
	('category'),
	('cfaf'),
	('command'),
	('d'),
	('d30c'),
	('deployment'),
	('description'),
	('df'),
	('don'),
	('execution'),
	('grow'),
	('human'),
	('id'),
	('inc'),
	('incident'),
	('kill'),
	('kub'),
	('kubectl'),
	('kubepodoomkill'),
	('level'),
	('link'),
	('manually'),
	('medium'),
	('memory'),
	('nam'),
	('not'),
	('of'),
	('oom'),
	('path'),
	('pod'),
	('postgresql'),
	('repair'),
	('replica'),
	('restart'),
	('result'),
	('risk'),
	('rollout'),
	('servic'),
	('success'),
	('web'),
	('不足'),
	('憶體'),
	('記憶'),
	('體不'),
	('at'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('2'),
	('4198'),
	('448498'),
	('7'),
	('784'),
	('810'),
	('9660'),
	('97'),
	('api'),
	('b'),
	('b784'),
	('bc'),
	('bc7cd810'),
	('cart'),
	('cd'),
	('chang'),
	('d97df448498b'),
	('fail'),
	('failur'),
	('general'),
	('inject'),
	('non'),
	('reject'),
	('sal'),
	('scal'),
	('server'),
	('the');
SELECT pg_catalog.setval('public.countersign_event_number_seq', 8, true);
SELECT pg_catalog.setval('public.countersign_knowledge_number_seq', 3, true);
ALTER TABLE ONLY public.countersign_event
    ADD CONSTRAINT countersign_event_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.countersign_execution
    ADD CONSTRAINT countersign_execution_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.countersign_execution_target
    ADD CONSTRAINT countersign_execution_target_pkey PRIMARY KEY (target, execution);
ALTER TABLE ONLY public.countersign_knowledge
    ADD CONSTRAINT countersign_knowledge_id_key UNIQUE (id);
ALTER TABLE ONLY public.countersign_knowledge
    ADD CONSTRAINT countersign_knowledge_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.countersign_knowledge_tag
    ADD CONSTRAINT countersign_knowledge_tag_pkey PRIMARY KEY (tag, entry);
ALTER TABLE ONLY public.countersign_knowledge_term
    ADD CONSTRAINT countersign_knowledge_term_pkey PRIMARY KEY (term, entry);
ALTER TABLE ONLY public.countersign_occurrence
    ADD CONSTRAINT countersign_occurrence_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.countersign_request
    ADD CONSTRAINT countersign_request_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.countersign_schema
    ADD CONSTRAINT countersign_schema_pkc PRIMARY KEY (version_num);
ALTER TABLE ONLY public.countersign_vocabulary
    ADD CONSTRAINT countersign_vocabulary_pkey PRIMARY KEY (term);
ALTER TABLE ONLY public.countersign_event
    ADD CONSTRAINT uq_countersign_event UNIQUE (record, digest);
CREATE INDEX ix_countersign_execution_anomaly ON public.countersign_execution USING btree (anomaly, finished_at);
CREATE INDEX ix_countersign_execution_finished_at ON public.countersign_execution USING btree (finished_at);
CREATE INDEX ix_countersign_execution_operation ON public.countersign_execution USING btree (operation, finished_at);
CREATE INDEX ix_countersign_execution_playbook ON public.countersign_execution USING btree (namespace, playbook, finished_at);
CREATE INDEX ix_countersign_execution_target_execution ON public.countersign_execution_target USING btree (execution);
CREATE INDEX ix_countersign_knowledge_created_at ON public.countersign_knowledge USING btree (created_at);
CREATE INDEX ix_countersign_knowledge_tag_entry ON public.countersign_knowledge_tag USING btree (entry);
CREATE INDEX ix_countersign_knowledge_term_entry ON public.countersign_knowledge_term USING btree (entry);
CREATE INDEX ix_countersign_occurrence_anomaly ON public.countersign_occurrence USING btree (anomaly, at);
CREATE INDEX ix_countersign_request_ended_at ON public.countersign_request USING btree (ended_at);
CREATE INDEX ix_countersign_request_namespace ON public.countersign_request USING btree (namespace, ended_at);
ALTER TABLE ONLY public.countersign_execution_target
    ADD CONSTRAINT countersign_execution_target_execution_fkey FOREIGN KEY (execution) REFERENCES public.countersign_execution(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.countersign_knowledge_tag
    ADD CONSTRAINT countersign_knowledge_tag_entry_fkey FOREIGN KEY (entry) REFERENCES public.countersign_knowledge(number) ON DELETE CASCADE;
ALTER TABLE ONLY public.countersign_knowledge_term
    ADD CONSTRAINT countersign_knowledge_term_entry_fkey FOREIGN KEY (entry) REFERENCES public.countersign_knowledge(number) ON DELETE CASCADE;
