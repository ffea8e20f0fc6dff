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
	(1, '51237e77-b145-4388-87cd-65b69cc8e027', 'aeba9967d807b6900b5606b4', '2027-01-05 17:33:24+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-05T17:33:24.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '51237e77-b145-4388-87cd-65b69cc8e027', '78c124d80601b86db76d2aa6', '2027-01-05 17:33:24.933098+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-05T17:33:24.933098Z", "title": "Planned", "type": "plan"}'),
	(3, '51237e77-b145-4388-87cd-65b69cc8e027', 'f315d20916ab13d62b608b93', '2027-01-05 17:33:28.155164+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-05T17:33:28.155164Z", "title": "Approved", "type": "sign"}'),
	(4, '51237e77-b145-4388-87cd-65b69cc8e027', '2af30f3de544f4ae9bf34f6a', '2027-01-05 17:33:28.976191+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 689 ms", "status": "success", "time": "2027-01-05T17:33:28.976191Z", "title": "Executed", "type": "exec"}'),
	(5, '8f725a3b-da0b-4b0e-a827-dc295072a4e3', '29d95a35cedc5474f5485e85', '2027-01-05 17:33:32+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-05T17:33:32.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '8f725a3b-da0b-4b0e-a827-dc295072a4e3', '6ea71f4bca1211acf2f7b528', '2027-01-05 17:33:32.555749+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-05T17:33:32.555749Z", "title": "Planned", "type": "plan"}'),
	(7, '8f725a3b-da0b-4b0e-a827-dc295072a4e3', '913c4534ffbc0079f4c46903', '2027-01-05 17:33:35.320259+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-05T17:33:35.320259Z", "title": "Approved", "type": "sign"}'),
	(8, '8f725a3b-da0b-4b0e-a827-dc295072a4e3', 'e87c018a708cc5049204ef84', '2027-01-05 17:33:35.571841+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-05T17:33:35.571841Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('51237e77-b145-4388-87cd-65b69cc8e027', '2027-01-05 17:33:28.926803+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.689, "finishedAt": "2027-01-05T17:33:28.926803Z", "id": "51237e77-b145-4388-87cd-65b69cc8e027", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('8f725a3b-da0b-4b0e-a827-dc295072a4e3', '2027-01-05 17:33:35.567139+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.177, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-05T17:33:35.567139Z", "id": "8f725a3b-da0b-4b0e-a827-dc295072a4e3", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '51237e77-b145-4388-87cd-65b69cc8e027'),
	('postgresql/Deployment/cart', '8f725a3b-da0b-4b0e-a827-dc295072a4e3');
INSERT INTO public.countersign_knowledge VALUES
	(1, '51237e77-b145-4388-87cd-65b69cc8e027', '2027-01-05 17:33:28.991169+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (51237e77-b145-4388-87cd-65b69cc8e027)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:33:28Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-05T17:33:28.991169Z", "createdBy": "approval_execution", "id": "51237e77-b145-4388-87cd-65b69cc8e027", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, '7d0a1d64-f966-41a1-a77e-1bfd6699c908', '2027-01-05 17:33:29.293724+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-05T17:33:29.293724Z", "createdBy": "approval_execution", "id": "7d0a1d64-f966-41a1-a77e-1bfd6699c908", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '8f725a3b-da0b-4b0e-a827-dc295072a4e3', '2027-01-05 17:33:35.574865+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: postgresql/failed (8f725a3b-da0b-4b0e-a827-dc295072a4e3)\n- **Outcome**: Change: None (at 2027-01-05T17:33:35Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-05T17:33:35.574865Z", "createdBy": "approval_execution", "id": "8f725a3b-da0b-4b0e-a827-dc295072a4e3", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('01', 1, 1),
	('027', 1, 1),
	('05', 1, 1),
	('05t17', 1, 1),
	('1', 1, 2),
	('145', 1, 1),
	('17', 1, 1),
	('2027', 1, 1),
	('28', 1, 1),
	('28z', 1, 1),
	('33', 1, 1),
	('4388', 1, 1),
	('51237', 1, 1),
	('51237e77', 1, 1),
	('65', 1, 1),
	('65b69cc8e027', 1, 1),
	('69', 1, 1),
	('77', 1, 1),
	('8', 1, 1),
	('87', 1, 1),
	('87cd', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('appli', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('at', 1, 1),
	('b', 1, 1),
	('b145', 1, 1),
	('by', 1, 1),
	('category', 1, 1),
	('cc', 1, 1),
	('cd', 1, 1),
	('chang', 1, 1),
	('check', 1, 1),
	('command', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('e', 1, 1),
	('execution', 1, 2),
	('grow', 1, 1),
	('health', 1, 1),
	('healthy', 1, 1),
	('human', 1, 3),
	('id', 1, 1),
	('inc', 1, 2),
	('incident', 1, 1),
	('is', 1, 1),
	('kill', 1, 3),
	('kub', 1, 3),
	('kubectl', 1, 3),
	('kubepodoomkill', 1, 3),
	('level', 1, 1),
	('mad', 1, 1),
	('manually', 1, 1),
	('medium', 1, 1),
	('memory', 1, 2),
	('nam', 1, 1),
	('only', 1, 1),
	('oom', 1, 3),
	('outcom', 1, 1),
	('path', 1, 1),
	('pod', 1, 3),
	('postgresql', 1, 2),
	('readiness', 1, 1),
	('repair', 1, 3),
	('restart', 1, 3),
	('result', 1, 1),
	('risk', 1, 1),
	('rollout', 1, 3),
	('success', 1, 2),
	('t', 1, 1),
	('the', 1, 1),
	('was', 1, 1),
	('web', 1, 3),
	('z', 1, 1),
	('不足', 1, 1),
	('憶體', 1, 1),
	('記憶', 1, 1),
	('體不', 1, 1),
	('1', 2, 2),
	('4', 2, 1),
	('5', 2, 1),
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
	('memory', 2, 2),
	('nam', 2, 1),
	('noon', 2, 3),
	('oom', 2, 3),
	('pod', 2, 3),
	('postgresql', 2, 2),
	('repair', 2, 2),
	('resolv', 2, 3),
	('restart', 2, 1),
	('rollout', 2, 1),
	('success', 2, 2),
	('web', 2, 3),
	('what', 2, 1),
	('不足', 2, 3),
	('憶體', 2, 3),
	('記憶', 2, 3),
	('體不', 2, 3),
	('0', 3, 1),
	('01', 3, 1),
	('05', 3, 1),
	('05t17', 3, 1),
	('17', 3, 1),
	('2', 3, 3),
	('2027', 3, 1),
	('295072', 3, 1),
	('3', 3, 1),
	('33', 3, 1),
	('35', 3, 1),
	('35z', 3, 1),
	('4', 3, 1),
	('4b0e', 3, 1),
	('725', 3, 1),
	('8', 3, 1),
	('827', 3, 1),
	('8f725a3b', 3, 1),
	('a', 3, 1),
	('a827', 3, 1),
	('alic', 3, 1),
	('and', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('b', 3, 1),
	('by', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('da', 3, 1),
	('da0b', 3, 1),
	('dc', 3, 1),
	('dc295072a4e3', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('execution', 3, 2),
	('f', 3, 1),
	('fail', 3, 2),
	('failur', 3, 2),
	('general', 3, 2),
	('human', 3, 3),
	('id', 3, 1),
	('inject', 3, 1),
	('kubectl', 3, 3),
	('level', 3, 1),
	('manually', 3, 1),
	('medium', 3, 1),
	('non', 3, 1),
	('noon', 3, 1),
	('noth', 3, 1),
	('outcom', 3, 1),
	('path', 3, 1),
	('postgresql', 3, 2),
	('reject', 3, 1),
	('repair', 3, 3),
	('replica', 3, 3),
	('request', 3, 1),
	('result', 3, 1),
	('risk', 3, 1),
	('sal', 3, 1),
	('scal', 3, 3),
	('server', 3, 1),
	('t', 3, 1),
	('the', 3, 1),
	('was', 3, 1),
	('z', 3, 1);
INSERT INTO public.countersign_occurrence VALUES
	('7d0a1d64-f966-41a1-a77e-1bfd6699c908', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-05 17:33:20+00');
INSERT INTO public.countersign_request VALUES
	('c7709b60-6349-4ada-89c4-18cb99fc5549', '2027-01-05 17:33:43.174843+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:33:39Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-05T17:33:43Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:33:39Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:33:43Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"705","uid":"c7709b60-6349-4ada-89c4-18cb99fc5549"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:391a0a141192e33e59b46daebc4a2468c9c7e00698c71f6b6293a0c4303692c0","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:33:39.376945Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:33:39.376945Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:33:43.174843Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:391a0a141192e33e59b46daebc4a2468c9c7e00698c71f6b6293a0c4303692c0","plannedAt":"2027-01-05T17:33:39.376945Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"51237e77-b145-4388-87cd-65b69cc8e027","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"675","uid":"643a45c3-6ad6-45e8-840a-02e660ecacee"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-05T17:33:39.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2027-01-05T17:33:39.376945Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-05T17:33:43.174843Z","title":"Denied","type":"decide"}],"uid":"c7709b60-6349-4ada-89c4-18cb99fc5549"}}'),
	('8f725a3b-da0b-4b0e-a827-dc295072a4e3', '2027-01-05 17:33:35.571841+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:33:32Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-05T17:33:35Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:33:32Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:33:35Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"693","uid":"8f725a3b-da0b-4b0e-a827-dc295072a4e3"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:9f8b00632d38fd6423607d4b6792e4e67617e67962a7cc9b0e3f46e16e78dab4","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-05T17:33:35.320259Z","attempts":[{"error":"injected","finishedAt":"2027-01-05T17:33:35.567139Z","startedAt":"2027-01-05T17:33:35.390525Z","transient":false}],"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:33:32.555749Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:33:35.320259Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:33:35.571841Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-05T17:33:35.571841Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-05T17:33:35.670365Z","message":"table countersign_knowledge, id 8f725a3b-da0b-4b0e-a827-dc295072a4e3","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-05T17:33:35.670365Z","state":"Done"}},"knowledge":{"entry":"8f725a3b-da0b-4b0e-a827-dc295072a4e3","location":"table countersign_knowledge, id 8f725a3b-da0b-4b0e-a827-dc295072a4e3","store":"sql"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-05T17:33:35.571841Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:9f8b00632d38fd6423607d4b6792e4e67617e67962a7cc9b0e3f46e16e78dab4","plannedAt":"2027-01-05T17:33:32.555749Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"631","uid":"adc3f60d-853f-4b47-b9a3-8061961b1d1c"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":177,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[{"changed":false,"message":"The API server rejected the change: injected","outcome":"Failed","target":"Deployment/cart"}],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-05T17:33:32.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2027-01-05T17:33:32.555749Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-05T17:33:35.320259Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-05T17:33:35.571841Z","title":"Failed","type":"exec"}],"uid":"8f725a3b-da0b-4b0e-a827-dc295072a4e3","workloads":[{"baseline":{"at":"2027-01-05T17:33:35.395036Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('51237e77-b145-4388-87cd-65b69cc8e027', '2027-01-05 17:33:28.976191+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-05T17:33:24Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-05T17:33:28Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-05T17:33:24Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-05T17:33:29Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"682","uid":"51237e77-b145-4388-87cd-65b69cc8e027"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:a80d27addc45585d70ff3b20c6b0c04dcfaf0428f120ac17665b485376ca7fb7","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-05T17:33:28.155164Z","attempts":[{"finishedAt":"2027-01-05T17:33:28.926803Z","startedAt":"2027-01-05T17:33:28.238092Z"}],"completedOn":"2027-01-05","conditions":[{"lastTransitionTime":"2027-01-05T17:33:24.933098Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-05T17:33:28.155164Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-05T17:33:28.976191Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-05T17:33:28.976191Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-05T17:33:28.976191Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-05T17:33:29.524949Z","message":"table countersign_knowledge, id 51237e77-b145-4388-87cd-65b69cc8e027","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-05T17:33:29.430030Z","state":"Done"},"knowledge":{"since":"2027-01-05T17:33:29.200943Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-05T17:33:29.524949Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-05T17:33:29.477160Z","state":"Done"}},"knowledge":{"entry":"51237e77-b145-4388-87cd-65b69cc8e027","location":"table countersign_knowledge, id 51237e77-b145-4388-87cd-65b69cc8e027","store":"sql"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-05T17:33:28.976191Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:a80d27addc45585d70ff3b20c6b0c04dcfaf0428f120ac17665b485376ca7fb7","plannedAt":"2027-01-05T17:33:24.933098Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"628","uid":"643a45c3-6ad6-45e8-840a-02e660ecacee"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":689,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[{"changed":true,"message":"1 of 1 replicas are available","outcome":"Succeeded","target":"Deployment/web"}],"workloads":[{"desired":1,"name":"Deployment postgresql/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-05T17:33:24.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-05T17:33:24.933098Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-05T17:33:28.155164Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 689 ms","status":"success","time":"2027-01-05T17:33:28.976191Z","title":"Executed","type":"exec"}],"uid":"51237e77-b145-4388-87cd-65b69cc8e027","workloads":[{"baseline":{"at":"2027-01-05T17:33:28.298964Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('01'),
	('027'),
	('05'),
	('05t17'),
	('1'),
	('145'),
	('17'),
	('2027'),
	('28'),
	('28z'),
	('33'),
	('4388'),
	('51237'),
	('51237e77'),
	('65'),
	('65b69cc8e027'),
	('69'),
	('77'),
	('8'),
	('87'),
	('87cd'),
	('alert'),
	('alic'),
	('appli'),
	('approv'),
	('approval'),
	('at'),
	('b'),
	('b145'),
	('by'),
	('category'),
	('cc'),
	('cd'),
	('chang'),
	('check'),
	('command'),
	('deployment'),
	('description'),
	('e'),
	('execution'),
	('grow'),
	('health'),
	('healthy'),
	('human'),
	('id'),
	('inc'),
	('incident'),
	('is'),
	('kill'),
	('kub'),
	('kubectl'),
	('kubepodoomkill'),
	('level'),
	('mad'),
	('manually'),
	('medium'),
	('memory'),
	('nam'),
	('only'),
	('oom'),
	('outcom'),
	('path'),
	('pod'),
	('postgresql'),
	('readiness'),
	('repair'),
	('restart'),
	('result'),
	('risk'),
	('rollout'),
	('success'),
	('t'),
	('the'),
	('was'),
	('web'),
	('z'),
	('不足'),
	('憶體'),
	('記憶'),
	('體不'),
	('4'),
	('5'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('0'),
	('2'),
	('295072'),
	('3'),
	('35'),
	('35z'),
	('4b0e'),
	('725'),
	('827'),
	('8f725a3b'),
	('a'),
	('a827'),
	('and'),
	('api'),
	('cart'),
	('da'),
	('da0b'),
	('dc'),
	('dc295072a4e3'),
	('f'),
	('fail'),
	('failur'),
	('general'),
	('inject'),
	('non'),
	('noth'),
	('reject'),
	('replica'),
	('request'),
	('sal'),
	('scal'),
	('server');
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
