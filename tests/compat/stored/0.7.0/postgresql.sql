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
	(1, '3ed79feb-98b3-46b7-a790-96f0900e43ac', '34098d9b3a1ec6dbb6a77ead', '2027-01-01 09:00:45+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-01T09:00:45.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '3ed79feb-98b3-46b7-a790-96f0900e43ac', '2cbc3ff342df5986ce662224', '2027-01-01 09:00:45.902814+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-01T09:00:45.902814Z", "title": "Planned", "type": "plan"}'),
	(3, '3ed79feb-98b3-46b7-a790-96f0900e43ac', '491543cb57a73851df6eee4a', '2027-01-01 09:00:47.692732+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:00:47.692732Z", "title": "Approved", "type": "sign"}'),
	(4, '3ed79feb-98b3-46b7-a790-96f0900e43ac', 'f8fd3b4d6379160fa49fa567', '2027-01-01 09:00:48.015324+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 275 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:00:48.015324Z", "title": "Executed", "type": "exec"}'),
	(5, '3bcbe2b9-e44a-4870-9689-b14c951728f7', '5567a2e8a8c7ccc65ef0add6', '2027-01-01 09:00:50+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:00:50.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '3bcbe2b9-e44a-4870-9689-b14c951728f7', 'a4eea0a0ec09e0d32ae4ff83', '2027-01-01 09:00:50.364497+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:00:50.364497Z", "title": "Planned", "type": "plan"}'),
	(7, '3bcbe2b9-e44a-4870-9689-b14c951728f7', '00ca9a32b8371854ce869808', '2027-01-01 09:00:52.573244+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:00:52.573244Z", "title": "Approved", "type": "sign"}'),
	(8, '3bcbe2b9-e44a-4870-9689-b14c951728f7', '5faf2dd41d41a92812f9138f', '2027-01-01 09:00:52.710788+00', '{"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:00:52.710788Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('3ed79feb-98b3-46b7-a790-96f0900e43ac', '2027-01-01 09:00:48.010686+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.275, "finishedAt": "2027-01-01T09:00:48.010686Z", "id": "3ed79feb-98b3-46b7-a790-96f0900e43ac", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('3bcbe2b9-e44a-4870-9689-b14c951728f7', '2027-01-01 09:00:52.710208+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.109, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:00:52.710208Z", "id": "3bcbe2b9-e44a-4870-9689-b14c951728f7", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '3ed79feb-98b3-46b7-a790-96f0900e43ac'),
	('postgresql/Deployment/cart', '3bcbe2b9-e44a-4870-9689-b14c951728f7');
INSERT INTO public.countersign_knowledge VALUES
	(1, '3ed79feb-98b3-46b7-a790-96f0900e43ac', '2027-01-01 09:00:48.021528+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (3ed79feb-98b3-46b7-a790-96f0900e43ac)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-01T09:00:48.021528Z", "createdBy": "approval_execution", "id": "3ed79feb-98b3-46b7-a790-96f0900e43ac", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, '2478f88b-24bd-429d-a19b-c7d040f59386', '2027-01-01 09:00:48.167508+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:00:48.167508Z", "createdBy": "approval_execution", "id": "2478f88b-24bd-429d-a19b-c7d040f59386", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '3bcbe2b9-e44a-4870-9689-b14c951728f7', '2027-01-01 09:00:52.711634+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (3bcbe2b9-e44a-4870-9689-b14c951728f7)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:00:52.711634Z", "createdBy": "approval_execution", "id": "3bcbe2b9-e44a-4870-9689-b14c951728f7", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('0900', 1, 1),
	('1', 1, 2),
	('3', 1, 1),
	('3ed79feb', 1, 1),
	('43', 1, 1),
	('46', 1, 1),
	('46b7', 1, 1),
	('7', 1, 1),
	('79', 1, 1),
	('790', 1, 1),
	('96', 1, 1),
	('96f0900e43ac', 1, 1),
	('98', 1, 1),
	('98b3', 1, 1),
	('a', 1, 1),
	('a790', 1, 1),
	('ac', 1, 1),
	('affect', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('are', 1, 1),
	('availabl', 1, 1),
	('b', 1, 1),
	('by', 1, 1),
	('category', 1, 1),
	('check', 1, 1),
	('command', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('don', 1, 1),
	('e', 1, 1),
	('ed', 1, 1),
	('execution', 1, 2),
	('f', 1, 1),
	('feb', 1, 1),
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
	('14', 3, 1),
	('2', 3, 3),
	('3', 3, 1),
	('3bcbe2b9', 3, 1),
	('44', 3, 1),
	('4870', 3, 1),
	('7', 3, 1),
	('9', 3, 1),
	('951728', 3, 1),
	('9689', 3, 1),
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
	('b14c951728f7', 3, 1),
	('bcb', 3, 1),
	('by', 3, 1),
	('c', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('caus', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('e44a', 3, 1),
	('execution', 3, 2),
	('f', 3, 1),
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
	('2478f88b-24bd-429d-a19b-c7d040f59386', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-01 09:00:43+00');
INSERT INTO public.countersign_request VALUES
	('2a8bcb3d-742c-4f2e-8c32-827a0e00d5f0', '2027-01-01 09:00:57.261216+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:55Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-01T09:00:57Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:55Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:57Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"598","uid":"2a8bcb3d-742c-4f2e-8c32-827a0e00d5f0"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:0a123eb894e7b8fee14297368e9f50a89d82b9bbde42554f47be9c2e66b72d35","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:55.067752Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:55.067752Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:57.261216Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:0a123eb894e7b8fee14297368e9f50a89d82b9bbde42554f47be9c2e66b72d35","plannedAt":"2027-01-01T09:00:55.067752Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"3ed79feb-98b3-46b7-a790-96f0900e43ac","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"576","uid":"db14cf09-2090-4ebb-8f50-6fb57207cf02"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-01T09:00:55.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2027-01-01T09:00:55.067752Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-01T09:00:57.261216Z","title":"Denied","type":"decide"}],"uid":"2a8bcb3d-742c-4f2e-8c32-827a0e00d5f0"}}'),
	('3bcbe2b9-e44a-4870-9689-b14c951728f7', '2027-01-01 09:00:52.710788+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:50Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:00:52Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:50Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:52Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"589","uid":"3bcbe2b9-e44a-4870-9689-b14c951728f7"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:f7bbf18afb87ab25cc860202333879458aaf295ec3be2b0cf1ed6b79607a98b6","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:00:52.573244Z","attempts":[{"error":"injected","finishedAt":"2027-01-01T09:00:52.710208Z","startedAt":"2027-01-01T09:00:52.601454Z","transient":false}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:50.364497Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:52.573244Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:52.710788Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:00:52.710788Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:00:52.764540Z","message":"table countersign_knowledge, id 3bcbe2b9-e44a-4870-9689-b14c951728f7","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-01T09:00:52.764540Z","state":"Done"}},"knowledge":{"entry":"3bcbe2b9-e44a-4870-9689-b14c951728f7","location":"table countersign_knowledge, id 3bcbe2b9-e44a-4870-9689-b14c951728f7","store":"sql"},"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:f7bbf18afb87ab25cc860202333879458aaf295ec3be2b0cf1ed6b79607a98b6","plannedAt":"2027-01-01T09:00:50.364497Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"536","uid":"ab69dd69-ac68-4603-85b1-c483cad8d100"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":109,"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-01T09:00:50.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2027-01-01T09:00:50.364497Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:00:52.573244Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","status":"error","time":"2027-01-01T09:00:52.710788Z","title":"Failed","type":"exec"}],"uid":"3bcbe2b9-e44a-4870-9689-b14c951728f7","workloads":[{"baseline":{"at":"2027-01-01T09:00:52.603348Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('3ed79feb-98b3-46b7-a790-96f0900e43ac', '2027-01-01 09:00:48.015324+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-01T09:00:45Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-01T09:00:47Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-01T09:00:45Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-01T09:00:48Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"582","uid":"3ed79feb-98b3-46b7-a790-96f0900e43ac"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:376acdae4b2d4a7d40812f32c6ba94fb63aaaf216d1ef4ecb809e37a25dd47ea","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-01T09:00:47.692732Z","attempts":[{"finishedAt":"2027-01-01T09:00:48.010686Z","startedAt":"2027-01-01T09:00:47.735380Z"}],"completedOn":"2027-01-01","conditions":[{"lastTransitionTime":"2027-01-01T09:00:45.902814Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-01T09:00:47.692732Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-01T09:00:48.015324Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-01T09:00:48.015324Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-01T09:00:48.015324Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-01T09:00:48.333826Z","message":"table countersign_knowledge, id 3ed79feb-98b3-46b7-a790-96f0900e43ac","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-01T09:00:48.265113Z","state":"Done"},"knowledge":{"since":"2027-01-01T09:00:48.130602Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-01T09:00:48.333826Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-01T09:00:48.303828Z","state":"Done"}},"knowledge":{"entry":"3ed79feb-98b3-46b7-a790-96f0900e43ac","location":"table countersign_knowledge, id 3ed79feb-98b3-46b7-a790-96f0900e43ac","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:376acdae4b2d4a7d40812f32c6ba94fb63aaaf216d1ef4ecb809e37a25dd47ea","plannedAt":"2027-01-01T09:00:45.902814Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"535","uid":"db14cf09-2090-4ebb-8f50-6fb57207cf02"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":275,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-01T09:00:45.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-01T09:00:45.902814Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-01T09:00:47.692732Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 275 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.","status":"success","time":"2027-01-01T09:00:48.015324Z","title":"Executed","type":"exec"}],"uid":"3ed79feb-98b3-46b7-a790-96f0900e43ac","workloads":[{"baseline":{"at":"2027-01-01T09:00:47.751548Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('0900'),
	('1'),
	('3'),
	('3ed79feb'),
	('43'),
	('46'),
	('46b7'),
	('7'),
	('79'),
	('790'),
	('96'),
	('96f0900e43ac'),
	('98'),
	('98b3'),
	('a'),
	('a790'),
	('ac'),
	('affect'),
	('alert'),
	('alic'),
	('approv'),
	('approval'),
	('are'),
	('availabl'),
	('b'),
	('by'),
	('category'),
	('check'),
	('command'),
	('deployment'),
	('description'),
	('don'),
	('e'),
	('ed'),
	('execution'),
	('f'),
	('feb'),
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
	('4'),
	('5'),
	('at'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('14'),
	('2'),
	('3bcbe2b9'),
	('44'),
	('4870'),
	('9'),
	('951728'),
	('9689'),
	('action'),
	('api'),
	('b14c951728f7'),
	('bcb'),
	('c'),
	('cart'),
	('caus'),
	('chang'),
	('e44a'),
	('fail'),
	('failur'),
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
