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
	(1, '45069bce-322f-48d1-a34f-40a31501d6b8', '7533f5f51e6fdd2f9a2c7154', '2026-12-31 05:08:45+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2026-12-31T05:08:45.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '45069bce-322f-48d1-a34f-40a31501d6b8', '3b16bb61bb49bcb74a60db94', '2026-12-31 05:08:45.096167+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2026-12-31T05:08:45.096167Z", "title": "Planned", "type": "plan"}'),
	(3, '45069bce-322f-48d1-a34f-40a31501d6b8', '42e897c7cd20b3149d41917b', '2026-12-31 05:08:45.80877+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:08:45.808770Z", "title": "Approved", "type": "sign"}'),
	(4, '45069bce-322f-48d1-a34f-40a31501d6b8', '664f71e56a1f7ba78c63fdb5', '2026-12-31 05:08:45.943655+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 120 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-31T05:08:45.943655Z", "title": "Executed", "type": "exec"}'),
	(5, 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9', 'd1f5f5a844b7c596781731b0', '2026-12-31 05:08:46+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-31T05:08:46.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9', 'ec816013e32f7fcc4c34e5d1', '2026-12-31 05:08:46.948456+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:08:46.948456Z", "title": "Planned", "type": "plan"}'),
	(7, 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9', 'b593a510aa5a23e5ac994f14', '2026-12-31 05:08:47.624892+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:08:47.624892Z", "title": "Approved", "type": "sign"}'),
	(8, 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9', '39295695250b61be1cf69941', '2026-12-31 05:08:47.666655+00', '{"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2026-12-31T05:08:47.666655Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('45069bce-322f-48d1-a34f-40a31501d6b8', '2026-12-31 05:08:45.940752+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.12, "finishedAt": "2026-12-31T05:08:45.940752Z", "id": "45069bce-322f-48d1-a34f-40a31501d6b8", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('d1b02743-5eee-4f0e-8614-f1b57b82f5e9', '2026-12-31 05:08:47.666446+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.028, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2026-12-31T05:08:47.666446Z", "id": "d1b02743-5eee-4f0e-8614-f1b57b82f5e9", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '45069bce-322f-48d1-a34f-40a31501d6b8'),
	('postgresql/Deployment/cart', 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9');
INSERT INTO public.countersign_knowledge VALUES
	(1, '45069bce-322f-48d1-a34f-40a31501d6b8', '2026-12-31 05:08:45.94623+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (45069bce-322f-48d1-a34f-40a31501d6b8)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2026-12-31T05:08:45.946230Z", "createdBy": "approval_execution", "id": "45069bce-322f-48d1-a34f-40a31501d6b8", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, 'd5ad65fe-ba92-4e9d-897a-9547c38ce089', '2026-12-31 05:08:46.005521+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-31T05:08:46.005521Z", "createdBy": "approval_execution", "id": "d5ad65fe-ba92-4e9d-897a-9547c38ce089", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, 'd1b02743-5eee-4f0e-8614-f1b57b82f5e9', '2026-12-31 05:08:47.667021+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (d1b02743-5eee-4f0e-8614-f1b57b82f5e9)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-31T05:08:47.667021Z", "createdBy": "approval_execution", "id": "d1b02743-5eee-4f0e-8614-f1b57b82f5e9", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('31501', 1, 1),
	('322', 1, 1),
	('322f', 1, 1),
	('34', 1, 1),
	('40', 1, 1),
	('40a31501d6b8', 1, 1),
	('45069', 1, 1),
	('45069bce', 1, 1),
	('48', 1, 1),
	('48d1', 1, 1),
	('6', 1, 1),
	('8', 1, 1),
	('a', 1, 1),
	('a34f', 1, 1),
	('affect', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('are', 1, 1),
	('availabl', 1, 1),
	('b', 1, 1),
	('bce', 1, 1),
	('by', 1, 1),
	('category', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('don', 1, 1),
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
	('02743', 3, 1),
	('1', 3, 1),
	('2', 3, 3),
	('4', 3, 1),
	('4f0e', 3, 1),
	('5', 3, 1),
	('57', 3, 1),
	('5eee', 3, 1),
	('82', 3, 1),
	('8614', 3, 1),
	('9', 3, 1),
	('action', 3, 1),
	('affect', 3, 1),
	('alert', 3, 1),
	('alic', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('by', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('caus', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('d', 3, 1),
	('d1b02743', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('eee', 3, 1),
	('execution', 3, 2),
	('f', 3, 1),
	('f1b57b82f5e9', 3, 1),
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
	('d5ad65fe-ba92-4e9d-897a-9547c38ce089', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2026-12-31 05:08:44+00');
INSERT INTO public.countersign_request VALUES
	('02bd2c0a-7782-4859-ac5d-6124830b49f9', '2026-12-31 05:08:49.214963+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-31T05:08:48Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2026-12-31T05:08:49Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-31T05:08:48Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-31T05:08:49Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"574","uid":"02bd2c0a-7782-4859-ac5d-6124830b49f9"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:9e3854dd955c645059bd3a3e296ce850a23661a8cb21b3ce09b7d135a04d9910","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2026-12-31","conditions":[{"lastTransitionTime":"2026-12-31T05:08:48.505970Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-31T05:08:48.505970Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2026-12-31T05:08:49.214963Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:9e3854dd955c645059bd3a3e296ce850a23661a8cb21b3ce09b7d135a04d9910","plannedAt":"2026-12-31T05:08:48.505970Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"45069bce-322f-48d1-a34f-40a31501d6b8","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"556","uid":"d3412557-3ae4-4e3e-b19a-cf0e82f798f8"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2026-12-31T05:08:48.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2026-12-31T05:08:48.505970Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2026-12-31T05:08:49.214963Z","title":"Denied","type":"decide"}],"uid":"02bd2c0a-7782-4859-ac5d-6124830b49f9"}}'),
	('d1b02743-5eee-4f0e-8614-f1b57b82f5e9', '2026-12-31 05:08:47.666655+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-31T05:08:46Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-31T05:08:47Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-31T05:08:46Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-31T05:08:47Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"569","uid":"d1b02743-5eee-4f0e-8614-f1b57b82f5e9"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:d43a917ca38b78eb126ea86db799379b5a3537fe0f9981275c6bb69dbaf9e6f2","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-31T05:08:47.624892Z","attempts":[{"error":"injected","finishedAt":"2026-12-31T05:08:47.666446Z","startedAt":"2026-12-31T05:08:47.638794Z","transient":false}],"completedOn":"2026-12-31","conditions":[{"lastTransitionTime":"2026-12-31T05:08:46.948456Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-31T05:08:47.624892Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-31T05:08:47.666655Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2026-12-31T05:08:47.666655Z","message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-31T05:08:47.687489Z","message":"table countersign_knowledge, id d1b02743-5eee-4f0e-8614-f1b57b82f5e9","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2026-12-31T05:08:47.687489Z","state":"Done"}},"knowledge":{"entry":"d1b02743-5eee-4f0e-8614-f1b57b82f5e9","location":"table countersign_knowledge, id d1b02743-5eee-4f0e-8614-f1b57b82f5e9","store":"sql"},"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:d43a917ca38b78eb126ea86db799379b5a3537fe0f9981275c6bb69dbaf9e6f2","plannedAt":"2026-12-31T05:08:46.948456Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"521","uid":"b47e2cea-6cf1-4a84-9aab-5e0d1a3bda91"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":28,"message":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2026-12-31T05:08:46.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2026-12-31T05:08:46.948456Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-31T05:08:47.624892Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Nothing was changed. The action failed. Cause: The API server rejected the change: injected.","status":"error","time":"2026-12-31T05:08:47.666655Z","title":"Failed","type":"exec"}],"uid":"d1b02743-5eee-4f0e-8614-f1b57b82f5e9","workloads":[{"baseline":{"at":"2026-12-31T05:08:47.639483Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('45069bce-322f-48d1-a34f-40a31501d6b8', '2026-12-31 05:08:45.943655+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-31T05:08:45Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-31T05:08:45Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-31T05:08:45Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-31T05:08:46Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"562","uid":"45069bce-322f-48d1-a34f-40a31501d6b8"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:322f79617aaa28d4b89d8362978d11c6eba4ca4e3551c581b2992aadf7c2f1cd","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-31T05:08:45.808770Z","attempts":[{"finishedAt":"2026-12-31T05:08:45.940752Z","startedAt":"2026-12-31T05:08:45.820571Z"}],"completedOn":"2026-12-31","conditions":[{"lastTransitionTime":"2026-12-31T05:08:45.096167Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-31T05:08:45.808770Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-31T05:08:45.943655Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2026-12-31T05:08:45.943655Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2026-12-31T05:08:45.943655Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-31T05:08:46.062725Z","message":"table countersign_knowledge, id 45069bce-322f-48d1-a34f-40a31501d6b8","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2026-12-31T05:08:46.041750Z","state":"Done"},"knowledge":{"since":"2026-12-31T05:08:45.987160Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2026-12-31T05:08:46.062725Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2026-12-31T05:08:46.053197Z","state":"Done"}},"knowledge":{"entry":"45069bce-322f-48d1-a34f-40a31501d6b8","location":"table countersign_knowledge, id 45069bce-322f-48d1-a34f-40a31501d6b8","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:322f79617aaa28d4b89d8362978d11c6eba4ca4e3551c581b2992aadf7c2f1cd","plannedAt":"2026-12-31T05:08:45.096167Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"520","uid":"d3412557-3ae4-4e3e-b19a-cf0e82f798f8"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":120,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2026-12-31T05:08:45.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2026-12-31T05:08:45.096167Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-31T05:08:45.808770Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 120 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","status":"success","time":"2026-12-31T05:08:45.943655Z","title":"Executed","type":"exec"}],"uid":"45069bce-322f-48d1-a34f-40a31501d6b8","workloads":[{"baseline":{"at":"2026-12-31T05:08:45.825699Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('1'),
	('31501'),
	('322'),
	('322f'),
	('34'),
	('40'),
	('40a31501d6b8'),
	('45069'),
	('45069bce'),
	('48'),
	('48d1'),
	('6'),
	('8'),
	('a'),
	('a34f'),
	('affect'),
	('alert'),
	('alic'),
	('approv'),
	('approval'),
	('are'),
	('availabl'),
	('b'),
	('bce'),
	('by'),
	('category'),
	('command'),
	('d'),
	('deployment'),
	('description'),
	('don'),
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
	('5'),
	('at'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('0'),
	('02743'),
	('2'),
	('4f0e'),
	('57'),
	('5eee'),
	('82'),
	('8614'),
	('9'),
	('action'),
	('api'),
	('cart'),
	('caus'),
	('chang'),
	('d1b02743'),
	('e'),
	('eee'),
	('f1b57b82f5e9'),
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
	('the'),
	('was');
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
