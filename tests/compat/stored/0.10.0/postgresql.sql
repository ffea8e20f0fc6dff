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
	(1, '640c3893-f74a-42be-88f7-8142a19ae61a', '17b43af40fccd2d5389c2efe', '2027-01-04 17:25:44+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-04T17:25:44.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '640c3893-f74a-42be-88f7-8142a19ae61a', '10515dc4f18a7f7df6ab7849', '2027-01-04 17:25:44.345851+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-04T17:25:44.345851Z", "title": "Planned", "type": "plan"}'),
	(3, '640c3893-f74a-42be-88f7-8142a19ae61a', '0473417d65920818d96ed2f4', '2027-01-04 17:25:45.096013+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:25:45.096013Z", "title": "Approved", "type": "sign"}'),
	(4, '640c3893-f74a-42be-88f7-8142a19ae61a', '6ca3f10ad4e8eb68586fa5d4', '2027-01-04 17:25:45.23337+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 119 ms", "status": "success", "time": "2027-01-04T17:25:45.233370Z", "title": "Executed", "type": "exec"}'),
	(5, '9dafc588-e092-44ad-8ef9-829d50d6b4b1', 'aefc0507e57319cfd0369eaa', '2027-01-04 17:25:46+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-04T17:25:46.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '9dafc588-e092-44ad-8ef9-829d50d6b4b1', '2491360a40c25c627004ae7c', '2027-01-04 17:25:46.034215+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:25:46.034215Z", "title": "Planned", "type": "plan"}'),
	(7, '9dafc588-e092-44ad-8ef9-829d50d6b4b1', '1ad165295ae60aa145acc157', '2027-01-04 17:25:46.728951+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:25:46.728951Z", "title": "Approved", "type": "sign"}'),
	(8, '9dafc588-e092-44ad-8ef9-829d50d6b4b1', 'dc753bb1fe6cd6a5efa9e9be', '2027-01-04 17:25:46.763244+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-04T17:25:46.763244Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('640c3893-f74a-42be-88f7-8142a19ae61a', '2027-01-04 17:25:45.227273+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.119, "finishedAt": "2027-01-04T17:25:45.227273Z", "id": "640c3893-f74a-42be-88f7-8142a19ae61a", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('9dafc588-e092-44ad-8ef9-829d50d6b4b1', '2027-01-04 17:25:46.761716+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.023, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-04T17:25:46.761716Z", "id": "9dafc588-e092-44ad-8ef9-829d50d6b4b1", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '640c3893-f74a-42be-88f7-8142a19ae61a'),
	('postgresql/Deployment/cart', '9dafc588-e092-44ad-8ef9-829d50d6b4b1');
INSERT INTO public.countersign_knowledge VALUES
	(1, '640c3893-f74a-42be-88f7-8142a19ae61a', '2027-01-04 17:25:45.234544+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (640c3893-f74a-42be-88f7-8142a19ae61a)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:45Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-04T17:25:45.234544Z", "createdBy": "approval_execution", "id": "640c3893-f74a-42be-88f7-8142a19ae61a", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, 'ad3e194d-8b9a-45c7-a9cb-f5efb2181443', '2027-01-04 17:25:45.275869+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-04T17:25:45.275869Z", "createdBy": "approval_execution", "id": "ad3e194d-8b9a-45c7-a9cb-f5efb2181443", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '9dafc588-e092-44ad-8ef9-829d50d6b4b1', '2027-01-04 17:25:46.763795+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: postgresql/failed (9dafc588-e092-44ad-8ef9-829d50d6b4b1)\n- **Outcome**: Change: None (at 2027-01-04T17:25:46Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-04T17:25:46.763795Z", "createdBy": "approval_execution", "id": "9dafc588-e092-44ad-8ef9-829d50d6b4b1", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('04', 1, 1),
	('04t17', 1, 1),
	('1', 1, 2),
	('17', 1, 1),
	('19', 1, 1),
	('2027', 1, 1),
	('25', 1, 1),
	('3893', 1, 1),
	('42', 1, 1),
	('42be', 1, 1),
	('45', 1, 1),
	('45z', 1, 1),
	('61', 1, 1),
	('640', 1, 1),
	('640c3893', 1, 1),
	('7', 1, 1),
	('74', 1, 1),
	('8142', 1, 1),
	('8142a19ae61a', 1, 1),
	('88', 1, 1),
	('88f7', 1, 1),
	('a', 1, 1),
	('ae', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('appli', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('at', 1, 1),
	('be', 1, 1),
	('by', 1, 1),
	('c', 1, 1),
	('category', 1, 1),
	('chang', 1, 1),
	('check', 1, 1),
	('command', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('execution', 1, 2),
	('f', 1, 1),
	('f74a', 1, 1),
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
	('01', 3, 1),
	('04', 3, 1),
	('04t17', 3, 1),
	('092', 3, 1),
	('1', 3, 1),
	('17', 3, 1),
	('2', 3, 3),
	('2027', 3, 1),
	('25', 3, 1),
	('4', 3, 1),
	('44', 3, 1),
	('44ad', 3, 1),
	('46', 3, 1),
	('46z', 3, 1),
	('50', 3, 1),
	('588', 3, 1),
	('6', 3, 1),
	('8', 3, 1),
	('829', 3, 1),
	('829d50d6b4b1', 3, 1),
	('8ef9', 3, 1),
	('9', 3, 1),
	('9dafc588', 3, 1),
	('ad', 3, 1),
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
	('d', 3, 1),
	('dafc', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
	('e', 3, 1),
	('e092', 3, 1),
	('ef', 3, 1),
	('execution', 3, 2),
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
	('ad3e194d-8b9a-45c7-a9cb-f5efb2181443', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-04 17:25:43+00');
INSERT INTO public.countersign_request VALUES
	('324003eb-6218-4fcf-a524-e2b22feaa6ce', '2027-01-04 17:25:48.229067+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:47Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-04T17:25:48Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:47Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:48Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"651","uid":"324003eb-6218-4fcf-a524-e2b22feaa6ce"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:3ddfb79235f68f2fa04807563ad558fd752aab91e2dd783db6296064a0016752","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:47.530577Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:47.530577Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:48.229067Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:3ddfb79235f68f2fa04807563ad558fd752aab91e2dd783db6296064a0016752","plannedAt":"2027-01-04T17:25:47.530577Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"640c3893-f74a-42be-88f7-8142a19ae61a","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"627","uid":"6f2f308b-efd2-49a9-bea9-a24408cde6e1"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-04T17:25:47.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2027-01-04T17:25:47.530577Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-04T17:25:48.229067Z","title":"Denied","type":"decide"}],"uid":"324003eb-6218-4fcf-a524-e2b22feaa6ce"}}'),
	('9dafc588-e092-44ad-8ef9-829d50d6b4b1', '2027-01-04 17:25:46.763244+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:46Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-04T17:25:46Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:46Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:46Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"644","uid":"9dafc588-e092-44ad-8ef9-829d50d6b4b1"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:e597e296d8d2aaad18dcea39d28024019531f922526a8fb2a2479aa43c79c169","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-04T17:25:46.728951Z","attempts":[{"error":"injected","finishedAt":"2027-01-04T17:25:46.761716Z","startedAt":"2027-01-04T17:25:46.738453Z","transient":false}],"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:46.034215Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:46.728951Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:46.763244Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-04T17:25:46.763244Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-04T17:25:46.780932Z","message":"table countersign_knowledge, id 9dafc588-e092-44ad-8ef9-829d50d6b4b1","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-04T17:25:46.780932Z","state":"Done"}},"knowledge":{"entry":"9dafc588-e092-44ad-8ef9-829d50d6b4b1","location":"table countersign_knowledge, id 9dafc588-e092-44ad-8ef9-829d50d6b4b1","store":"sql"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-04T17:25:46.763244Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:e597e296d8d2aaad18dcea39d28024019531f922526a8fb2a2479aa43c79c169","plannedAt":"2027-01-04T17:25:46.034215Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"592","uid":"230732aa-4e55-47ad-8579-89280c178d89"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":23,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[{"changed":false,"message":"The API server rejected the change: injected","outcome":"Failed","target":"Deployment/cart"}],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-04T17:25:46.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2027-01-04T17:25:46.034215Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-04T17:25:46.728951Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-04T17:25:46.763244Z","title":"Failed","type":"exec"}],"uid":"9dafc588-e092-44ad-8ef9-829d50d6b4b1","workloads":[{"baseline":{"at":"2027-01-04T17:25:46.739218Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('640c3893-f74a-42be-88f7-8142a19ae61a', '2027-01-04 17:25:45.23337+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-04T17:25:44Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-04T17:25:45Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-04T17:25:44Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-04T17:25:45Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"634","uid":"640c3893-f74a-42be-88f7-8142a19ae61a"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:00d366999eb14e68242d8169c41cf09015b51a6410e1e36b1da2734dfe6fda9a","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-04T17:25:45.096013Z","attempts":[{"finishedAt":"2027-01-04T17:25:45.227273Z","startedAt":"2027-01-04T17:25:45.107967Z"}],"completedOn":"2027-01-04","conditions":[{"lastTransitionTime":"2027-01-04T17:25:44.345851Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-04T17:25:45.096013Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-04T17:25:45.233370Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-04T17:25:45.233370Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-04T17:25:45.233370Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-04T17:25:45.316619Z","message":"table countersign_knowledge, id 640c3893-f74a-42be-88f7-8142a19ae61a","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-04T17:25:45.300580Z","state":"Done"},"knowledge":{"since":"2027-01-04T17:25:45.263725Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-04T17:25:45.316619Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-04T17:25:45.310114Z","state":"Done"}},"knowledge":{"entry":"640c3893-f74a-42be-88f7-8142a19ae61a","location":"table countersign_knowledge, id 640c3893-f74a-42be-88f7-8142a19ae61a","store":"sql"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-04T17:25:45.233370Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:00d366999eb14e68242d8169c41cf09015b51a6410e1e36b1da2734dfe6fda9a","plannedAt":"2027-01-04T17:25:44.345851Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"590","uid":"6f2f308b-efd2-49a9-bea9-a24408cde6e1"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":119,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[{"changed":true,"message":"1 of 1 replicas are available","outcome":"Succeeded","target":"Deployment/web"}],"workloads":[{"desired":1,"name":"Deployment postgresql/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-04T17:25:44.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-04T17:25:44.345851Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-04T17:25:45.096013Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 119 ms","status":"success","time":"2027-01-04T17:25:45.233370Z","title":"Executed","type":"exec"}],"uid":"640c3893-f74a-42be-88f7-8142a19ae61a","workloads":[{"baseline":{"at":"2027-01-04T17:25:45.116483Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('01'),
	('04'),
	('04t17'),
	('1'),
	('17'),
	('19'),
	('2027'),
	('25'),
	('3893'),
	('42'),
	('42be'),
	('45'),
	('45z'),
	('61'),
	('640'),
	('640c3893'),
	('7'),
	('74'),
	('8142'),
	('8142a19ae61a'),
	('88'),
	('88f7'),
	('a'),
	('ae'),
	('alert'),
	('alic'),
	('appli'),
	('approv'),
	('approval'),
	('at'),
	('be'),
	('by'),
	('c'),
	('category'),
	('chang'),
	('check'),
	('command'),
	('deployment'),
	('description'),
	('execution'),
	('f'),
	('f74a'),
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
	('092'),
	('2'),
	('44'),
	('44ad'),
	('46'),
	('46z'),
	('50'),
	('588'),
	('6'),
	('8'),
	('829'),
	('829d50d6b4b1'),
	('8ef9'),
	('9'),
	('9dafc588'),
	('ad'),
	('and'),
	('api'),
	('b'),
	('cart'),
	('d'),
	('dafc'),
	('e'),
	('e092'),
	('ef'),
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
