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
	(1, '4e574f85-9d2c-4d55-96ef-81ef554551c9', '7c5f9daf311111d54c44521b', '2027-01-01 09:41:11+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-01T09:41:11.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '4e574f85-9d2c-4d55-96ef-81ef554551c9', '32732e55c58a3d50dc842e85', '2027-01-01 09:41:11.912938+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-01T09:41:11.912938Z", "title": "Planned", "type": "plan"}'),
	(3, '4e574f85-9d2c-4d55-96ef-81ef554551c9', '40ff659e6722388d01ef43aa', '2027-01-01 09:41:13.572972+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:41:13.572972Z", "title": "Approved", "type": "sign"}'),
	(4, '4e574f85-9d2c-4d55-96ef-81ef554551c9', '248a774108b4b07aa3abae94', '2027-01-01 09:41:13.945646+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 324 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:41:13.945646Z", "title": "Executed", "type": "exec"}'),
	(5, '3b5d5463-0386-45e1-b8c7-5a8e87fe2560', '399bdcfc243efe93542a93e1', '2027-01-01 09:41:15+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:41:15.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '3b5d5463-0386-45e1-b8c7-5a8e87fe2560', 'b63909bee51a30fd632f2afc', '2027-01-01 09:41:15.574773+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:41:15.574773Z", "title": "Planned", "type": "plan"}'),
	(7, '3b5d5463-0386-45e1-b8c7-5a8e87fe2560', '2e7ef24dead8f2f03755e8e5', '2027-01-01 09:41:17.096823+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:41:17.096823Z", "title": "Approved", "type": "sign"}'),
	(8, '3b5d5463-0386-45e1-b8c7-5a8e87fe2560', 'd2504e03d8000dadec7029a0', '2027-01-01 09:41:17.251833+00', '{"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:41:17.251833Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('4e574f85-9d2c-4d55-96ef-81ef554551c9', '2027-01-01 09:41:13.94324+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.324, "finishedAt": "2027-01-01T09:41:13.943240Z", "id": "4e574f85-9d2c-4d55-96ef-81ef554551c9", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('3b5d5463-0386-45e1-b8c7-5a8e87fe2560', '2027-01-01 09:41:17.251473+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.115, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:41:17.251473Z", "id": "3b5d5463-0386-45e1-b8c7-5a8e87fe2560", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '4e574f85-9d2c-4d55-96ef-81ef554551c9'),
	('postgresql/Deployment/cart', '3b5d5463-0386-45e1-b8c7-5a8e87fe2560');
INSERT INTO public.countersign_knowledge VALUES
	(1, '4e574f85-9d2c-4d55-96ef-81ef554551c9', '2027-01-01 09:41:13.948931+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (4e574f85-9d2c-4d55-96ef-81ef554551c9)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-01T09:41:13.948931Z", "createdBy": "approval_execution", "id": "4e574f85-9d2c-4d55-96ef-81ef554551c9", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, 'd8945e1d-35f1-46e0-84f1-38d52e629d12', '2027-01-01 09:41:14.053004+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:41:14.053004Z", "createdBy": "approval_execution", "id": "d8945e1d-35f1-46e0-84f1-38d52e629d12", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '3b5d5463-0386-45e1-b8c7-5a8e87fe2560', '2027-01-01 09:41:17.254174+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (3b5d5463-0386-45e1-b8c7-5a8e87fe2560)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:41:17.254174Z", "createdBy": "approval_execution", "id": "3b5d5463-0386-45e1-b8c7-5a8e87fe2560", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('1', 1, 2),
	('2', 1, 1),
	('4', 1, 1),
	('4d55', 1, 1),
	('4e574f85', 1, 1),
	('55', 1, 1),
	('554551', 1, 1),
	('574', 1, 1),
	('81', 1, 1),
	('81ef554551c9', 1, 1),
	('85', 1, 1),
	('9', 1, 1),
	('96', 1, 1),
	('96ef', 1, 1),
	('9d2c', 1, 1),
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
	('check', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('don', 1, 1),
	('e', 1, 1),
	('ef', 1, 1),
	('execution', 1, 2),
	('f', 1, 1),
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
	('only', 1, 1),
	('oom', 1, 3),
	('path', 1, 1),
	('pod', 1, 3),
	('postgresql', 1, 2),
	('readiness', 1, 1),
	('repair', 1, 3),
	('replica', 1, 1),
	('restart', 1, 3),
	('result', 1, 1),
	('risk', 1, 1),
	('rollout', 1, 3),
	('servic', 1, 1),
	('success', 1, 2),
	('was', 1, 1),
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
	('0386', 3, 1),
	('1', 3, 1),
	('2', 3, 3),
	('2560', 3, 1),
	('3', 3, 1),
	('3b5d5463', 3, 1),
	('45', 3, 1),
	('45e1', 3, 1),
	('5', 3, 1),
	('5463', 3, 1),
	('5a8e87fe2560', 3, 1),
	('7', 3, 1),
	('8', 3, 1),
	('87', 3, 1),
	('a', 3, 1),
	('action', 3, 1),
	('affect', 3, 1),
	('alert', 3, 1),
	('alic', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('b8c7', 3, 1),
	('by', 3, 1),
	('c', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('caus', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('d', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('execution', 3, 2),
	('fail', 3, 2),
	('failur', 3, 2),
	('fe', 3, 1),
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
	('noth', 3, 1),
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
	('the', 3, 1),
	('was', 3, 1);
INSERT INTO public.countersign_occurrence VALUES
	('d8945e1d-35f1-46e0-84f1-38d52e629d12', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-01 09:41:10+00');
INSERT INTO public.countersign_request VALUES
	('44b0b16b-a58a-4079-884b-13224ab3be94', '2027-01-01 09:41:20.435962+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:41:18Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-01T09:41:20Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:41:18Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:41:20Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"645","uid":"44b0b16b-a58a-4079-884b-13224ab3be94"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:884593e272c391f746a00bd72ba0260ec16da9b22481c0301360c181f4c1bb80","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:41:18.972585Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:41:18.972585Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:41:20.435962Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:884593e272c391f746a00bd72ba0260ec16da9b22481c0301360c181f4c1bb80","plannedAt":"2027-01-01T09:41:18.972585Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"4e574f85-9d2c-4d55-96ef-81ef554551c9","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"625","uid":"472cca2a-c900-40d4-9bf7-f807528eecfb"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-01T09:41:18.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2027-01-01T09:41:18.972585Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-01T09:41:20.435962Z","title":"Denied","type":"decide"}],"uid":"44b0b16b-a58a-4079-884b-13224ab3be94"}}'),
	('3b5d5463-0386-45e1-b8c7-5a8e87fe2560', '2027-01-01 09:41:17.251833+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:41:15Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:41:17Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:41:15Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:41:17Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"638","uid":"3b5d5463-0386-45e1-b8c7-5a8e87fe2560"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:fdeb4c3cab32c3834830a82054ece6d8eb1968a390f3bfb5613a0047b75b92ed","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:41:17.096823Z","attempts":[{"error":"injected","finishedAt":"2027-01-01T09:41:17.251473Z","startedAt":"2027-01-01T09:41:17.136640Z","transient":false}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:41:15.574773Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:41:17.096823Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:41:17.251833Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:41:17.251833Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:41:17.302583Z","message":"table countersign_knowledge, id 3b5d5463-0386-45e1-b8c7-5a8e87fe2560","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-01T09:41:17.302583Z","state":"Done"}},"knowledge":{"entry":"3b5d5463-0386-45e1-b8c7-5a8e87fe2560","location":"table countersign_knowledge, id 3b5d5463-0386-45e1-b8c7-5a8e87fe2560","store":"sql"},"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:fdeb4c3cab32c3834830a82054ece6d8eb1968a390f3bfb5613a0047b75b92ed","plannedAt":"2027-01-01T09:41:15.574773Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"587","uid":"22731b73-807b-4a00-9e8c-06b30d0eedca"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":115,"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-01T09:41:15.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2027-01-01T09:41:15.574773Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:41:17.096823Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","status":"error","time":"2027-01-01T09:41:17.251833Z","title":"Failed","type":"exec"}],"uid":"3b5d5463-0386-45e1-b8c7-5a8e87fe2560","workloads":[{"baseline":{"at":"2027-01-01T09:41:17.137820Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('4e574f85-9d2c-4d55-96ef-81ef554551c9', '2027-01-01 09:41:13.945646+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:41:11Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:41:13Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:41:11Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:41:14Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"631","uid":"4e574f85-9d2c-4d55-96ef-81ef554551c9"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:94535c3ba650399afadf6cd2e7508b6491cf9536394c70a55b05c091a1ef3060","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:41:13.572972Z","attempts":[{"finishedAt":"2027-01-01T09:41:13.943240Z","startedAt":"2027-01-01T09:41:13.618771Z"}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:41:11.912938Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:41:13.572972Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:41:13.945646Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:41:13.945646Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-01T09:41:13.945646Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:41:14.185016Z","message":"table countersign_knowledge, id 4e574f85-9d2c-4d55-96ef-81ef554551c9","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-01T09:41:14.111688Z","state":"Done"},"knowledge":{"since":"2027-01-01T09:41:14.018802Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-01T09:41:14.185016Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-01T09:41:14.156619Z","state":"Done"}},"knowledge":{"entry":"4e574f85-9d2c-4d55-96ef-81ef554551c9","location":"table countersign_knowledge, id 4e574f85-9d2c-4d55-96ef-81ef554551c9","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:94535c3ba650399afadf6cd2e7508b6491cf9536394c70a55b05c091a1ef3060","plannedAt":"2027-01-01T09:41:11.912938Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"586","uid":"472cca2a-c900-40d4-9bf7-f807528eecfb"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":324,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-01T09:41:11.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-01T09:41:11.912938Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:41:13.572972Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 324 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","status":"success","time":"2027-01-01T09:41:13.945646Z","title":"Executed","type":"exec"}],"uid":"4e574f85-9d2c-4d55-96ef-81ef554551c9","workloads":[{"baseline":{"at":"2027-01-01T09:41:13.646557Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('1'),
	('2'),
	('4'),
	('4d55'),
	('4e574f85'),
	('55'),
	('554551'),
	('574'),
	('81'),
	('81ef554551c9'),
	('85'),
	('9'),
	('96'),
	('96ef'),
	('9d2c'),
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
	('check'),
	('command'),
	('d'),
	('deployment'),
	('description'),
	('don'),
	('e'),
	('ef'),
	('execution'),
	('f'),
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
	('only'),
	('oom'),
	('path'),
	('pod'),
	('postgresql'),
	('readiness'),
	('repair'),
	('replica'),
	('restart'),
	('result'),
	('risk'),
	('rollout'),
	('servic'),
	('success'),
	('was'),
	('web'),
	('不足'),
	('憶體'),
	('記憶'),
	('體不'),
	('5'),
	('at'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('0386'),
	('2560'),
	('3'),
	('3b5d5463'),
	('45'),
	('45e1'),
	('5463'),
	('5a8e87fe2560'),
	('7'),
	('8'),
	('87'),
	('a'),
	('action'),
	('api'),
	('b'),
	('b8c7'),
	('cart'),
	('caus'),
	('chang'),
	('fail'),
	('failur'),
	('fe'),
	('general'),
	('inject'),
	('non'),
	('noth'),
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
