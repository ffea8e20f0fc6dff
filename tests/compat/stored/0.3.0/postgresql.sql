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
	(1, 'f9d5839b-fa7e-428e-a5e6-b648e85e333f', 'fc93ca42f924928d644b60fc', '2026-12-26 09:18:06+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2026-12-26T09:18:06.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, 'f9d5839b-fa7e-428e-a5e6-b648e85e333f', 'adac163f1429e6023eb2d07b', '2026-12-26 09:18:06.401507+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2026-12-26T09:18:06.401507Z", "title": "Planned", "type": "plan"}'),
	(3, 'f9d5839b-fa7e-428e-a5e6-b648e85e333f', '4f6f97e9a06e78757c3403bf', '2026-12-26 09:18:09.374708+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T09:18:09.374708Z", "title": "Approved", "type": "sign"}'),
	(4, 'f9d5839b-fa7e-428e-a5e6-b648e85e333f', '827cf3f1c22cb7dc5a222fc8', '2026-12-26 09:18:09.635537+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 211 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-26T09:18:09.635537Z", "title": "Executed", "type": "exec"}'),
	(5, '258c0bd4-28f0-44db-9632-4ebf25da5b4b', 'a15ee17143f85a7c731b0c3f', '2026-12-26 09:18:12+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-26T09:18:12.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '258c0bd4-28f0-44db-9632-4ebf25da5b4b', '4de1ca3f7f6205355f742aac', '2026-12-26 09:18:12.489516+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-26T09:18:12.489516Z", "title": "Planned", "type": "plan"}'),
	(7, '258c0bd4-28f0-44db-9632-4ebf25da5b4b', '0d1964ba4b37e8b45fd63c26', '2026-12-26 09:18:15.092231+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T09:18:15.092231Z", "title": "Approved", "type": "sign"}'),
	(8, '258c0bd4-28f0-44db-9632-4ebf25da5b4b', '0c03679491c7fb557368b692', '2026-12-26 09:18:15.155263+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-26T09:18:15.155263Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('f9d5839b-fa7e-428e-a5e6-b648e85e333f', '2026-12-26 09:18:09.633313+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.211, "finishedAt": "2026-12-26T09:18:09.633313Z", "id": "f9d5839b-fa7e-428e-a5e6-b648e85e333f", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('258c0bd4-28f0-44db-9632-4ebf25da5b4b', '2026-12-26 09:18:15.145742+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.021, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-26T09:18:15.145742Z", "id": "258c0bd4-28f0-44db-9632-4ebf25da5b4b", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', 'f9d5839b-fa7e-428e-a5e6-b648e85e333f'),
	('postgresql/Deployment/cart', '258c0bd4-28f0-44db-9632-4ebf25da5b4b');
INSERT INTO public.countersign_knowledge VALUES
	(1, 'f9d5839b-fa7e-428e-a5e6-b648e85e333f', '2026-12-26 09:18:09.643628+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (f9d5839b-fa7e-428e-a5e6-b648e85e333f)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2026-12-26T09:18:09.643628Z", "createdBy": "approval_execution", "id": "f9d5839b-fa7e-428e-a5e6-b648e85e333f", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, '68c521ec-d83a-4529-88d7-3ce3cda0be22', '2026-12-26 09:18:09.871713+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-26T09:18:09.871713Z", "createdBy": "approval_execution", "id": "68c521ec-d83a-4529-88d7-3ce3cda0be22", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '258c0bd4-28f0-44db-9632-4ebf25da5b4b', '2026-12-26 09:18:15.15603+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (258c0bd4-28f0-44db-9632-4ebf25da5b4b)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-26T09:18:15.156030Z", "createdBy": "approval_execution", "id": "258c0bd4-28f0-44db-9632-4ebf25da5b4b", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('333', 1, 1),
	('428', 1, 1),
	('428e', 1, 1),
	('5', 1, 1),
	('5839', 1, 1),
	('6', 1, 1),
	('648', 1, 1),
	('7', 1, 1),
	('85', 1, 1),
	('9', 1, 1),
	('a', 1, 1),
	('a5e6', 1, 1),
	('affect', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('are', 1, 1),
	('availabl', 1, 1),
	('b', 1, 1),
	('b648e85e333f', 1, 1),
	('by', 1, 1),
	('category', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('don', 1, 1),
	('e', 1, 1),
	('execution', 1, 2),
	('f', 1, 1),
	('f9d5839b', 1, 1),
	('fa', 1, 1),
	('fa7e', 1, 1),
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
	('0', 3, 1),
	('2', 3, 3),
	('25', 3, 1),
	('258', 3, 1),
	('258c0bd4', 3, 1),
	('28', 3, 1),
	('28f0', 3, 1),
	('4', 3, 1),
	('44', 3, 1),
	('44db', 3, 1),
	('4ebf25da5b4b', 3, 1),
	('5', 3, 1),
	('9632', 3, 1),
	('affect', 3, 1),
	('alert', 3, 1),
	('alic', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('bd', 3, 1),
	('by', 3, 1),
	('c', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('da', 3, 1),
	('db', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('ebf', 3, 1),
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
	('68c521ec-d83a-4529-88d7-3ce3cda0be22', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2026-12-26 09:18:04+00');
INSERT INTO public.countersign_request VALUES
	('21d1176f-5d2d-4855-b6e3-33801e315efc', '2026-12-26 09:18:20.886739+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-26T09:18:18Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2026-12-26T09:18:20Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-26T09:18:18Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-26T09:18:20Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"565","uid":"21d1176f-5d2d-4855-b6e3-33801e315efc"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:a74f2ae410dfec3aeb361ac064728d8a71cd08303cd65a3fec7c1279914148b0","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2026-12-26","conditions":[{"lastTransitionTime":"2026-12-26T09:18:18.057406Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-26T09:18:18.057406Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2026-12-26T09:18:20.886739Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:a74f2ae410dfec3aeb361ac064728d8a71cd08303cd65a3fec7c1279914148b0","plannedAt":"2026-12-26T09:18:18.057406Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"f9d5839b-fa7e-428e-a5e6-b648e85e333f","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"541","uid":"795362f5-d579-4d26-8757-2a1525dc4a1d"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2026-12-26T09:18:18.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2026-12-26T09:18:18.057406Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2026-12-26T09:18:20.886739Z","title":"Denied","type":"decide"}],"uid":"21d1176f-5d2d-4855-b6e3-33801e315efc"}}'),
	('258c0bd4-28f0-44db-9632-4ebf25da5b4b', '2026-12-26 09:18:15.155263+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-26T09:18:12Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-26T09:18:15Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-26T09:18:12Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-26T09:18:15Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"558","uid":"258c0bd4-28f0-44db-9632-4ebf25da5b4b"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:cca834df44500ae97eff5fa98090032c6ea51803d16efd0ea7ed748eb1530f0b","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-26T09:18:15.092231Z","attempts":[{"error":"injected","finishedAt":"2026-12-26T09:18:15.145742Z","startedAt":"2026-12-26T09:18:15.124750Z","transient":false}],"completedOn":"2026-12-26","conditions":[{"lastTransitionTime":"2026-12-26T09:18:12.489516Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-26T09:18:15.092231Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-26T09:18:15.155263Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2026-12-26T09:18:15.155263Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-26T09:18:15.206848Z","message":"table countersign_knowledge, id 258c0bd4-28f0-44db-9632-4ebf25da5b4b","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2026-12-26T09:18:15.206848Z","state":"Done"}},"knowledge":{"entry":"258c0bd4-28f0-44db-9632-4ebf25da5b4b","location":"table countersign_knowledge, id 258c0bd4-28f0-44db-9632-4ebf25da5b4b","store":"sql"},"message":"The API server rejected the change: injected","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:cca834df44500ae97eff5fa98090032c6ea51803d16efd0ea7ed748eb1530f0b","plannedAt":"2026-12-26T09:18:12.489516Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"507","uid":"2079078a-5a8c-4246-8d80-358b812d98af"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":21,"message":"The API server rejected the change: injected","steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2026-12-26T09:18:12.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2026-12-26T09:18:12.489516Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-26T09:18:15.092231Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected","status":"error","time":"2026-12-26T09:18:15.155263Z","title":"Failed","type":"exec"}],"uid":"258c0bd4-28f0-44db-9632-4ebf25da5b4b"}}'),
	('f9d5839b-fa7e-428e-a5e6-b648e85e333f', '2026-12-26 09:18:09.635537+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-26T09:18:06Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-26T09:18:09Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-26T09:18:06Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-26T09:18:10Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"547","uid":"f9d5839b-fa7e-428e-a5e6-b648e85e333f"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:345cda55ffa92ecea17b95e328f3601a64625a11f53328a62ad0c8b7bc045953","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-26T09:18:09.374708Z","attempts":[{"finishedAt":"2026-12-26T09:18:09.633313Z","startedAt":"2026-12-26T09:18:09.422163Z"}],"completedOn":"2026-12-26","conditions":[{"lastTransitionTime":"2026-12-26T09:18:06.401507Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-26T09:18:09.374708Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-26T09:18:09.635537Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2026-12-26T09:18:09.635537Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2026-12-26T09:18:09.635537Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-26T09:18:10.020318Z","message":"table countersign_knowledge, id f9d5839b-fa7e-428e-a5e6-b648e85e333f","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2026-12-26T09:18:09.952306Z","state":"Done"},"knowledge":{"since":"2026-12-26T09:18:09.834589Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2026-12-26T09:18:10.020318Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2026-12-26T09:18:09.991705Z","state":"Done"}},"knowledge":{"entry":"f9d5839b-fa7e-428e-a5e6-b648e85e333f","location":"table countersign_knowledge, id f9d5839b-fa7e-428e-a5e6-b648e85e333f","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:345cda55ffa92ecea17b95e328f3601a64625a11f53328a62ad0c8b7bc045953","plannedAt":"2026-12-26T09:18:06.401507Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"503","uid":"795362f5-d579-4d26-8757-2a1525dc4a1d"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":211,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2026-12-26T09:18:06.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2026-12-26T09:18:06.401507Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-26T09:18:09.374708Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 211 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","status":"success","time":"2026-12-26T09:18:09.635537Z","title":"Executed","type":"exec"}],"uid":"f9d5839b-fa7e-428e-a5e6-b648e85e333f"}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('1'),
	('333'),
	('428'),
	('428e'),
	('5'),
	('5839'),
	('6'),
	('648'),
	('7'),
	('85'),
	('9'),
	('a'),
	('a5e6'),
	('affect'),
	('alert'),
	('alic'),
	('approv'),
	('approval'),
	('are'),
	('availabl'),
	('b'),
	('b648e85e333f'),
	('by'),
	('category'),
	('command'),
	('d'),
	('deployment'),
	('description'),
	('don'),
	('e'),
	('execution'),
	('f'),
	('f9d5839b'),
	('fa'),
	('fa7e'),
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
	('4'),
	('at'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('0'),
	('2'),
	('25'),
	('258'),
	('258c0bd4'),
	('28'),
	('28f0'),
	('44'),
	('44db'),
	('4ebf25da5b4b'),
	('9632'),
	('api'),
	('bd'),
	('c'),
	('cart'),
	('chang'),
	('da'),
	('db'),
	('ebf'),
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
