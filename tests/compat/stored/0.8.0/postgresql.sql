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
	(1, '177dacf7-1125-45b7-9862-cf98d20f526d', 'd6fb8ccd6a6311e35a848c72', '2027-01-02 20:26:30+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-02T20:26:30.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '177dacf7-1125-45b7-9862-cf98d20f526d', 'ed65e6e76c299e7f80aad155', '2027-01-02 20:26:30.307097+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-02T20:26:30.307097Z", "title": "Planned", "type": "plan"}'),
	(3, '177dacf7-1125-45b7-9862-cf98d20f526d', '5fcaee646a3dcf97908a94d4', '2027-01-02 20:26:32.910267+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:26:32.910267Z", "title": "Approved", "type": "sign"}'),
	(4, '177dacf7-1125-45b7-9862-cf98d20f526d', '4d0c8c07a3ec8cd8710db684', '2027-01-02 20:26:33.233835+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 283 ms", "status": "success", "time": "2027-01-02T20:26:33.233835Z", "title": "Executed", "type": "exec"}'),
	(5, '27db0726-dddc-4bd8-9111-7ad4304bd019', 'c76bd79a0bdd845d37b17af4', '2027-01-02 20:26:35+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-02T20:26:35.000000Z", "title": "Proposed", "type": "propose"}'),
	(6, '27db0726-dddc-4bd8-9111-7ad4304bd019', 'a3de02db014a0fa2cbdca7e2', '2027-01-02 20:26:35.698104+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:26:35.698104Z", "title": "Planned", "type": "plan"}'),
	(7, '27db0726-dddc-4bd8-9111-7ad4304bd019', '888f13ed3d45050eb68fadf7', '2027-01-02 20:26:38.645283+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:26:38.645283Z", "title": "Approved", "type": "sign"}'),
	(8, '27db0726-dddc-4bd8-9111-7ad4304bd019', '25fba2e28e9fbd6303075d84', '2027-01-02 20:26:38.813114+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-02T20:26:38.813114Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('177dacf7-1125-45b7-9862-cf98d20f526d', '2027-01-02 20:26:33.221634+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.283, "finishedAt": "2027-01-02T20:26:33.221634Z", "id": "177dacf7-1125-45b7-9862-cf98d20f526d", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('27db0726-dddc-4bd8-9111-7ad4304bd019', '2027-01-02 20:26:38.806957+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.107, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-02T20:26:38.806957Z", "id": "27db0726-dddc-4bd8-9111-7ad4304bd019", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '177dacf7-1125-45b7-9862-cf98d20f526d'),
	('postgresql/Deployment/cart', '27db0726-dddc-4bd8-9111-7ad4304bd019');
INSERT INTO public.countersign_knowledge VALUES
	(1, '177dacf7-1125-45b7-9862-cf98d20f526d', '2027-01-02 20:26:33.236134+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (177dacf7-1125-45b7-9862-cf98d20f526d)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:26:33Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-02T20:26:33.236134Z", "createdBy": "approval_execution", "id": "177dacf7-1125-45b7-9862-cf98d20f526d", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(2, 'cd805408-8251-4926-a663-cf9864be31b2', '2027-01-02 20:26:33.406444+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-02T20:26:33.406444Z", "createdBy": "approval_execution", "id": "cd805408-8251-4926-a663-cf9864be31b2", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(3, '27db0726-dddc-4bd8-9111-7ad4304bd019', '2027-01-02 20:26:38.818781+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: postgresql/failed (27db0726-dddc-4bd8-9111-7ad4304bd019)\n- **Outcome**: Change: None (at 2027-01-02T20:26:38Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-02T20:26:38.818781Z", "createdBy": "approval_execution", "id": "27db0726-dddc-4bd8-9111-7ad4304bd019", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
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
	('02', 1, 1),
	('02t20', 1, 1),
	('1', 1, 2),
	('1125', 1, 1),
	('177', 1, 1),
	('177dacf7', 1, 1),
	('20', 1, 1),
	('2027', 1, 1),
	('26', 1, 1),
	('33', 1, 1),
	('33z', 1, 1),
	('45', 1, 1),
	('45b7', 1, 1),
	('526', 1, 1),
	('7', 1, 1),
	('98', 1, 1),
	('9862', 1, 1),
	('alert', 1, 1),
	('alic', 1, 1),
	('appli', 1, 1),
	('approv', 1, 3),
	('approval', 1, 1),
	('at', 1, 1),
	('b', 1, 1),
	('by', 1, 1),
	('category', 1, 1),
	('cf', 1, 1),
	('cf98d20f526d', 1, 1),
	('chang', 1, 1),
	('check', 1, 1),
	('command', 1, 1),
	('d', 1, 1),
	('dacf', 1, 1),
	('deployment', 1, 3),
	('description', 1, 1),
	('execution', 1, 2),
	('f', 1, 1),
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
	('019', 3, 1),
	('02', 3, 1),
	('02t20', 3, 1),
	('0726', 3, 1),
	('2', 3, 3),
	('20', 3, 1),
	('2027', 3, 1),
	('26', 3, 1),
	('27', 3, 1),
	('27db0726', 3, 1),
	('38', 3, 1),
	('38z', 3, 1),
	('4', 3, 1),
	('4304', 3, 1),
	('4bd8', 3, 1),
	('7', 3, 1),
	('7ad4304bd019', 3, 1),
	('8', 3, 1),
	('9111', 3, 1),
	('ad', 3, 1),
	('alic', 3, 1),
	('and', 3, 1),
	('api', 3, 1),
	('approv', 3, 3),
	('approval', 3, 1),
	('at', 3, 1),
	('bd', 3, 1),
	('by', 3, 1),
	('cart', 3, 3),
	('category', 3, 1),
	('chang', 3, 1),
	('command', 3, 1),
	('db', 3, 1),
	('dddc', 3, 1),
	('deployment', 3, 3),
	('description', 3, 1),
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
	('cd805408-8251-4926-a663-cf9864be31b2', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-02 20:26:26+00');
INSERT INTO public.countersign_request VALUES
	('8f46084c-dd08-4703-b6cb-ea132e8c1f26', '2027-01-02 20:26:48.581942+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-02T20:26:44Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-02T20:26:48Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-02T20:26:44Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-02T20:26:48Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"705","uid":"8f46084c-dd08-4703-b6cb-ea132e8c1f26"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:4ebc90a462692290be6a157477413bd6d15e2085435471a595e516bdcf9315ee","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-02","conditions":[{"lastTransitionTime":"2027-01-02T20:26:44.180590Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-02T20:26:44.180590Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-02T20:26:48.581942Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"}],"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:4ebc90a462692290be6a157477413bd6d15e2085435471a595e516bdcf9315ee","plannedAt":"2027-01-02T20:26:44.180590Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"177dacf7-1125-45b7-9862-cf98d20f526d","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"675","uid":"df52904e-974b-42e8-b70b-0c0e061d8d16"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-02T20:26:44.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas","status":"success","time":"2027-01-02T20:26:44.180590Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-02T20:26:48.581942Z","title":"Denied","type":"decide"}],"uid":"8f46084c-dd08-4703-b6cb-ea132e8c1f26"}}'),
	('27db0726-dddc-4bd8-9111-7ad4304bd019', '2027-01-02 20:26:38.813114+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-02T20:26:35Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-02T20:26:38Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-02T20:26:35Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-02T20:26:38Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"694","uid":"27db0726-dddc-4bd8-9111-7ad4304bd019"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:caaaf61feadc5882112ae4892be869b07355d1d83829cbbc16adf3fcdb5d452f","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-02T20:26:38.645283Z","attempts":[{"error":"injected","finishedAt":"2027-01-02T20:26:38.806957Z","startedAt":"2027-01-02T20:26:38.699564Z","transient":false}],"completedOn":"2027-01-02","conditions":[{"lastTransitionTime":"2027-01-02T20:26:35.698104Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-02T20:26:38.645283Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-02T20:26:38.813114Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-02T20:26:38.813114Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-02T20:26:38.892645Z","message":"table countersign_knowledge, id 27db0726-dddc-4bd8-9111-7ad4304bd019","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"knowledge":{"since":"2027-01-02T20:26:38.892645Z","state":"Done"}},"knowledge":{"entry":"27db0726-dddc-4bd8-9111-7ad4304bd019","location":"table countersign_knowledge, id 27db0726-dddc-4bd8-9111-7ad4304bd019","store":"sql"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-02T20:26:38.813114Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:caaaf61feadc5882112ae4892be869b07355d1d83829cbbc16adf3fcdb5d452f","plannedAt":"2027-01-02T20:26:35.698104Z","revision":1,"riskReasons":["the number of replicas changes"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":2,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"635","uid":"ce270d96-c8df-4af0-aa72-a253689d3ed5"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":107,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[{"changed":false,"message":"The API server rejected the change: injected","outcome":"Failed","target":"Deployment/cart"}],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-02T20:26:35.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas","status":"success","time":"2027-01-02T20:26:35.698104Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-02T20:26:38.645283Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-02T20:26:38.813114Z","title":"Failed","type":"exec"}],"uid":"27db0726-dddc-4bd8-9111-7ad4304bd019","workloads":[{"baseline":{"at":"2027-01-02T20:26:38.712318Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('177dacf7-1125-45b7-9862-cf98d20f526d', '2027-01-02 20:26:33.233835+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-02T20:26:30Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-02T20:26:32Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-02T20:26:30Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-02T20:26:33Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"681","uid":"177dacf7-1125-45b7-9862-cf98d20f526d"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:688d509fe2fe71b801997d037ccc4a5936133c6eb26fcc6ba597e6fcdd6abf07","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-02T20:26:32.910267Z","attempts":[{"finishedAt":"2027-01-02T20:26:33.221634Z","startedAt":"2027-01-02T20:26:32.938726Z"}],"completedOn":"2027-01-02","conditions":[{"lastTransitionTime":"2027-01-02T20:26:30.307097Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-02T20:26:32.910267Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-02T20:26:33.233835Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-02T20:26:33.233835Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-02T20:26:33.233835Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-02T20:26:33.501339Z","message":"table countersign_knowledge, id 177dacf7-1125-45b7-9862-cf98d20f526d","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-02T20:26:33.457801Z","state":"Done"},"knowledge":{"since":"2027-01-02T20:26:33.360353Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-02T20:26:33.501339Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-02T20:26:33.478066Z","state":"Done"}},"knowledge":{"entry":"177dacf7-1125-45b7-9862-cf98d20f526d","location":"table countersign_knowledge, id 177dacf7-1125-45b7-9862-cf98d20f526d","store":"sql"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-02T20:26:33.233835Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:688d509fe2fe71b801997d037ccc4a5936133c6eb26fcc6ba597e6fcdd6abf07","plannedAt":"2027-01-02T20:26:30.307097Z","revision":1,"riskReasons":["pods may be replaced"],"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"633","uid":"df52904e-974b-42e8-b70b-0c0e061d8d16"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":283,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[{"changed":true,"message":"1 of 1 replicas are available","outcome":"Succeeded","target":"Deployment/web"}],"workloads":[{"desired":1,"name":"Deployment postgresql/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-02T20:26:30.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-02T20:26:30.307097Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-02T20:26:32.910267Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 283 ms","status":"success","time":"2027-01-02T20:26:33.233835Z","title":"Executed","type":"exec"}],"uid":"177dacf7-1125-45b7-9862-cf98d20f526d","workloads":[{"baseline":{"at":"2027-01-02T20:26:32.964029Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('01'),
	('02'),
	('02t20'),
	('1'),
	('1125'),
	('177'),
	('177dacf7'),
	('20'),
	('2027'),
	('26'),
	('33'),
	('33z'),
	('45'),
	('45b7'),
	('526'),
	('7'),
	('98'),
	('9862'),
	('alert'),
	('alic'),
	('appli'),
	('approv'),
	('approval'),
	('at'),
	('b'),
	('by'),
	('category'),
	('cf'),
	('cf98d20f526d'),
	('chang'),
	('check'),
	('command'),
	('d'),
	('dacf'),
	('deployment'),
	('description'),
	('execution'),
	('f'),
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
	('019'),
	('0726'),
	('2'),
	('27'),
	('27db0726'),
	('38'),
	('38z'),
	('4304'),
	('4bd8'),
	('7ad4304bd019'),
	('8'),
	('9111'),
	('ad'),
	('and'),
	('api'),
	('bd'),
	('cart'),
	('db'),
	('dddc'),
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
