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
	(1, 'c6eef878-0183-4347-b141-d7dc40786d88', 'a38ca59c1d4584f14399fa2d', '2026-12-30 05:53:04+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2026-12-30T05:53:04.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, 'c6eef878-0183-4347-b141-d7dc40786d88', '0d9d6586291d296b68ec1db2', '2026-12-30 05:53:04.21951+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2026-12-30T05:53:04.219510Z", "title": "Planned", "type": "plan"}'),
	(3, 'c6eef878-0183-4347-b141-d7dc40786d88', '3b905507dd95f1506460ee4c', '2026-12-30 05:53:06.099267+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:53:06.099267Z", "title": "Approved", "type": "sign"}'),
	(4, 'c6eef878-0183-4347-b141-d7dc40786d88', '31de8bcde88a4029d93f2449', '2026-12-30 05:53:06.461926+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 306 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-30T05:53:06.461926Z", "title": "Executed", "type": "exec"}'),
	(5, '28e12005-face-4dc3-a9b6-57bf39b0ee39', '896a7d8f0d9da682cb8fb2e3', '2026-12-30 05:53:08+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-30T05:53:08.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '28e12005-face-4dc3-a9b6-57bf39b0ee39', 'd0922bcde253c7d0064676f1', '2026-12-30 05:53:08.365829+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:53:08.365829Z", "title": "Planned", "type": "plan"}'),
	(7, '28e12005-face-4dc3-a9b6-57bf39b0ee39', 'b4ec554b8d211ce8c1d56567', '2026-12-30 05:53:09.927199+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:53:09.927199Z", "title": "Approved", "type": "sign"}'),
	(8, '28e12005-face-4dc3-a9b6-57bf39b0ee39', '96eb1f264dbbf10a7ba1a852', '2026-12-30 05:53:10.07044+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-30T05:53:10.070440Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('c6eef878-0183-4347-b141-d7dc40786d88', '2026-12-30 05:53:06.455721+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.306, "finishedAt": "2026-12-30T05:53:06.455721Z", "id": "c6eef878-0183-4347-b141-d7dc40786d88", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('28e12005-face-4dc3-a9b6-57bf39b0ee39', '2026-12-30 05:53:10.070121+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.095, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-30T05:53:10.070121Z", "id": "28e12005-face-4dc3-a9b6-57bf39b0ee39", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', 'c6eef878-0183-4347-b141-d7dc40786d88'),
	('postgresql/Deployment/cart', '28e12005-face-4dc3-a9b6-57bf39b0ee39');
INSERT INTO public.countersign_knowledge VALUES
	(1, 'c6eef878-0183-4347-b141-d7dc40786d88', '2026-12-30 05:53:06.464541+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (c6eef878-0183-4347-b141-d7dc40786d88)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2026-12-30T05:53:06.464541Z", "createdBy": "approval_execution", "id": "c6eef878-0183-4347-b141-d7dc40786d88", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, '808edb2c-251d-45a5-8341-bb1b7396e8bf', '2026-12-30 05:53:06.622283+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-30T05:53:06.622283Z", "createdBy": "approval_execution", "id": "808edb2c-251d-45a5-8341-bb1b7396e8bf", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '28e12005-face-4dc3-a9b6-57bf39b0ee39', '2026-12-30 05:53:10.070844+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: postgresql/failed (28e12005-face-4dc3-a9b6-57bf39b0ee39)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-30T05:53:10.070844Z", "createdBy": "approval_execution", "id": "28e12005-face-4dc3-a9b6-57bf39b0ee39", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('0183', 1, 1),
	('1', 1, 2),
	('141', 1, 1),
	('40786', 1, 1),
	('4347', 1, 1),
	('6', 1, 1),
	('7', 1, 1),
	('878', 1, 1),
	('88', 1, 1),
	('affect', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('are', 1, 1),
	('availabl', 1, 1),
	('b', 1, 1),
	('b141', 1, 1),
	('by', 1, 1),
	('c', 1, 1),
	('c6eef878', 1, 1),
	('category', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('d7dc40786d88', 1, 1),
	('dc', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('don', 1, 1),
	('eef', 1, 1),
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
	('0', 3, 1),
	('12005', 3, 1),
	('2', 3, 3),
	('28', 3, 1),
	('28e12005', 3, 1),
	('3', 3, 1),
	('39', 3, 1),
	('4', 3, 1),
	('4dc3', 3, 1),
	('57', 3, 1),
	('57bf39b0ee39', 3, 1),
	('6', 3, 1),
	('9', 3, 1),
	('a', 3, 1),
	('a9b6', 3, 1),
	('affect', 3, 1),
	('alert', 3, 1),
	('alic', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('bf', 3, 1),
	('by', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('dc', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('ee', 3, 1),
	('execution', 3, 2),
	('fac', 3, 1),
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
	('808edb2c-251d-45a5-8341-bb1b7396e8bf', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2026-12-30 05:53:02+00');
INSERT INTO public.countersign_request VALUES
	('2d919a5e-ac6f-4dd5-adc8-9bdf65fec9a0', '2026-12-30 05:53:13.465599+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-30T05:53:11Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2026-12-30T05:53:13Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-30T05:53:11Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-30T05:53:13Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"586","uid":"2d919a5e-ac6f-4dd5-adc8-9bdf65fec9a0"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:cde6ef64d5da4f602c3ac247509c6989970ed45aa24915b4e0c2535b29f395ae","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2026-12-30","conditions":[{"lastTransitionTime":"2026-12-30T05:53:11.761487Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-30T05:53:11.761487Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2026-12-30T05:53:13.465599Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:cde6ef64d5da4f602c3ac247509c6989970ed45aa24915b4e0c2535b29f395ae","plannedAt":"2026-12-30T05:53:11.761487Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"c6eef878-0183-4347-b141-d7dc40786d88","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"565","uid":"f3f21964-13e5-4db6-9e30-b1a3425d0d7e"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2026-12-30T05:53:11.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2026-12-30T05:53:11.761487Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2026-12-30T05:53:13.465599Z","title":"Denied","type":"decide"}],"uid":"2d919a5e-ac6f-4dd5-adc8-9bdf65fec9a0"}}'),
	('28e12005-face-4dc3-a9b6-57bf39b0ee39', '2026-12-30 05:53:10.07044+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-30T05:53:08Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-30T05:53:09Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-30T05:53:08Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-30T05:53:10Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"581","uid":"28e12005-face-4dc3-a9b6-57bf39b0ee39"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:fc116b94619f7d73d57696721e80e93ef6dd5af892c7ec7bd3d30ea5ae0e58e4","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-30T05:53:09.927199Z","attempts":[{"error":"injected","finishedAt":"2026-12-30T05:53:10.070121Z","startedAt":"2026-12-30T05:53:09.975159Z","transient":false}],"completedOn":"2026-12-30","conditions":[{"lastTransitionTime":"2026-12-30T05:53:08.365829Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-30T05:53:09.927199Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-30T05:53:10.070440Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2026-12-30T05:53:10.070440Z","message":"The API server rejected the change: injected","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-30T05:53:10.149834Z","message":"table countersign_knowledge, id 28e12005-face-4dc3-a9b6-57bf39b0ee39","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2026-12-30T05:53:10.149834Z","state":"Done"}},"knowledge":{"entry":"28e12005-face-4dc3-a9b6-57bf39b0ee39","location":"table countersign_knowledge, id 28e12005-face-4dc3-a9b6-57bf39b0ee39","store":"sql"},"message":"The API server rejected the change: injected","missingSignatures":[],"operation":"Scale","phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:fc116b94619f7d73d57696721e80e93ef6dd5af892c7ec7bd3d30ea5ae0e58e4","plannedAt":"2026-12-30T05:53:08.365829Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"530","uid":"9b674b1a-5e3d-4993-9fbb-bc9561efe830"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":false,"durationMilliseconds":95,"message":"The API server rejected the change: injected","note":{"cause":"The API server rejected the change: injected.","happened":"The action failed.","needsAttention":false,"state":"Nothing was changed."},"podSpecs":{},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2026-12-30T05:53:08.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2026-12-30T05:53:08.365829Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-30T05:53:09.927199Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected","status":"error","time":"2026-12-30T05:53:10.070440Z","title":"Failed","type":"exec"}],"uid":"28e12005-face-4dc3-a9b6-57bf39b0ee39","workloads":[{"baseline":{"at":"2026-12-30T05:53:09.986344Z","desired":1,"failingPods":[],"probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('c6eef878-0183-4347-b141-d7dc40786d88', '2026-12-30 05:53:06.461926+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2026-12-30T05:53:04Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2026-12-30T05:53:06Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2026-12-30T05:53:04Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2026-12-30T05:53:06Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"571","uid":"c6eef878-0183-4347-b141-d7dc40786d88"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:05f38895e18baeb5a7611eeef3a34803d7595dd3bb1e66b80b9a6fddca5b6ee8","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2026-12-30T05:53:06.099267Z","attempts":[{"finishedAt":"2026-12-30T05:53:06.455721Z","startedAt":"2026-12-30T05:53:06.149985Z"}],"completedOn":"2026-12-30","conditions":[{"lastTransitionTime":"2026-12-30T05:53:04.219510Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2026-12-30T05:53:06.099267Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2026-12-30T05:53:06.461926Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2026-12-30T05:53:06.461926Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2026-12-30T05:53:06.461926Z","message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2026-12-30T05:53:06.777700Z","message":"table countersign_knowledge, id c6eef878-0183-4347-b141-d7dc40786d88","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2026-12-30T05:53:06.713005Z","state":"Done"},"knowledge":{"since":"2026-12-30T05:53:06.564342Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2026-12-30T05:53:06.777700Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2026-12-30T05:53:06.741169Z","state":"Done"}},"knowledge":{"entry":"c6eef878-0183-4347-b141-d7dc40786d88","location":"table countersign_knowledge, id c6eef878-0183-4347-b141-d7dc40786d88","store":"sql"},"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","missingSignatures":[],"operation":"RestartRollout","phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:05f38895e18baeb5a7611eeef3a34803d7595dd3bb1e66b80b9a6fddca5b6ee8","plannedAt":"2026-12-30T05:53:04.219510Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"525","uid":"f3f21964-13e5-4db6-9e30-b1a3425d0d7e"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"changed":true,"durationMilliseconds":306,"message":"Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","note":{"needsAttention":false,"state":"Done; 1 of 1 replicas are available."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2026-12-30T05:53:04.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2026-12-30T05:53:04.219510Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2026-12-30T05:53:06.099267Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 306 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.","status":"success","time":"2026-12-30T05:53:06.461926Z","title":"Executed","type":"exec"}],"uid":"c6eef878-0183-4347-b141-d7dc40786d88","workloads":[{"baseline":{"at":"2026-12-30T05:53:06.180900Z","desired":1,"failingPods":[],"probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('0183'),
	('1'),
	('141'),
	('40786'),
	('4347'),
	('6'),
	('7'),
	('878'),
	('88'),
	('affect'),
	('alert'),
	('alic'),
	('approv'),
	('approval'),
	('are'),
	('availabl'),
	('b'),
	('b141'),
	('by'),
	('c'),
	('c6eef878'),
	('category'),
	('command'),
	('d'),
	('d7dc40786d88'),
	('dc'),
	('deployment'),
	('description'),
	('don'),
	('eef'),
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
	('12005'),
	('2'),
	('28'),
	('28e12005'),
	('3'),
	('39'),
	('4dc3'),
	('57'),
	('57bf39b0ee39'),
	('9'),
	('a'),
	('a9b6'),
	('api'),
	('bf'),
	('cart'),
	('chang'),
	('e'),
	('ee'),
	('fac'),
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
