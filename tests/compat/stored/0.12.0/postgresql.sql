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
	(1, '0be1028c-6358-492a-971d-848dcf6871fb', 'b7281e41dee0695a6b53ad44', '2027-01-10 01:00:56+00', '{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-10T01:00:56.000000Z", "title": "Proposed", "type": "propose"}'),
	(2, '0be1028c-6358-492a-971d-848dcf6871fb', '0a05c07cb9c4eafd6fb23403', '2027-01-10 01:00:56.634303+00', '{"actor": "countersign", "actorRole": "planner", "description": "", "status": "success", "time": "2027-01-10T01:00:56.634303Z", "title": "Planned", "type": "plan"}'),
	(3, '0be1028c-6358-492a-971d-848dcf6871fb', 'a8ce403064bdf454167fe3da', '2027-01-10 01:00:56.87333+00', '{"actor": "countersign", "actorRole": "policy", "description": "", "status": "success", "time": "2027-01-10T01:00:56.873330Z", "title": "Approved automatically", "type": "decide"}'),
	(4, '0be1028c-6358-492a-971d-848dcf6871fb', '1835c11a1d57e35d4fb8cb52', '2027-01-10 01:00:57.1343+00', '{"actor": "countersign", "actorRole": "executor", "description": "Pod/web-68679955d6-f9nbw @ commands, 156 ms", "status": "success", "time": "2027-01-10T01:00:57.134300Z", "title": "Executed", "type": "exec"}'),
	(5, 'copied from another store', '5a517c5bf7c2deb1361769c03954e6da985c29007014e0337ea3733c6221200a', '2027-01-10 01:01:44.318724+00', '{}'),
	(6, '39dc604f-0dd9-4c59-9011-b905bebd1bbc', 'cdb50865e1fc163c63e010d8', '2027-01-10 01:01:46+00', '{"actor": "agent", "actorRole": "requester", "description": "Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "status": "success", "time": "2027-01-10T01:01:46.000000Z", "title": "Proposed", "type": "propose"}'),
	(7, '39dc604f-0dd9-4c59-9011-b905bebd1bbc', '0421eccd0d1f0fa8456ed63b', '2027-01-10 01:01:46.903751+00', '{"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment postgresql/web (1 pod)", "status": "success", "time": "2027-01-10T01:01:46.903751Z", "title": "Planned", "type": "plan"}'),
	(8, '39dc604f-0dd9-4c59-9011-b905bebd1bbc', '274ef2c5df8984a808e22f40', '2027-01-10 01:01:48.498017+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-10T01:01:48.498017Z", "title": "Approved", "type": "sign"}'),
	(9, '39dc604f-0dd9-4c59-9011-b905bebd1bbc', '26a2f8498c034439a4e339bf', '2027-01-10 01:01:49.930116+00', '{"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ postgresql, 1362 ms", "status": "success", "time": "2027-01-10T01:01:49.930116Z", "title": "Executed", "type": "exec"}'),
	(10, '75ab0f4f-0157-41a8-90a6-5da61c327374', '57295171d286cce0e2d63328', '2027-01-10 01:01:50+00', '{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-10T01:01:50.000000Z", "title": "Proposed", "type": "propose"}'),
	(11, '75ab0f4f-0157-41a8-90a6-5da61c327374', '1936a2c1edb4bcaccc39568f', '2027-01-10 01:01:50.58986+00', '{"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-10T01:01:50.589860Z", "title": "Planned", "type": "plan"}'),
	(12, '75ab0f4f-0157-41a8-90a6-5da61c327374', 'bd50e69c6816706bb7e85236', '2027-01-10 01:01:52.300939+00', '{"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-10T01:01:52.300939Z", "title": "Approved", "type": "sign"}'),
	(13, '75ab0f4f-0157-41a8-90a6-5da61c327374', '498d5140557f1f9c08639674', '2027-01-10 01:01:52.588941+00', '{"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-10T01:01:52.588941Z", "title": "Failed", "type": "exec"}');
INSERT INTO public.countersign_execution VALUES
	('39dc604f-0dd9-4c59-9011-b905bebd1bbc', '2027-01-10 01:01:49.908101+00', 'postgresql', 'RestartRollout', 'kube-pod-oom-killed-restart-rollout-0ae062d024', 'KubePodOOMKilled/9ea1363f15d4', '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 1.362, "finishedAt": "2027-01-10T01:01:49.908101Z", "id": "39dc604f-0dd9-4c59-9011-b905bebd1bbc", "incident": "inc-1", "namespace": "postgresql", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-0ae062d024", "request": "repair", "success": true, "targets": ["postgresql/Deployment/web"]}'),
	('75ab0f4f-0157-41a8-90a6-5da61c327374', '2027-01-10 01:01:52.537517+00', 'postgresql', 'Scale', NULL, NULL, '{"disposition": "human_approved", "durationSeconds": 0.19, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-10T01:01:52.537517Z", "id": "75ab0f4f-0157-41a8-90a6-5da61c327374", "namespace": "postgresql", "operation": "Scale", "request": "failed", "success": false, "targets": ["postgresql/Deployment/cart"]}');
INSERT INTO public.countersign_execution_target VALUES
	('postgresql/Deployment/web', '39dc604f-0dd9-4c59-9011-b905bebd1bbc'),
	('postgresql/Deployment/cart', '75ab0f4f-0157-41a8-90a6-5da61c327374');
INSERT INTO public.countersign_knowledge VALUES
	(1, '0be1028c-6358-492a-971d-848dcf6871fb', '2027-01-10 01:00:57.137293+00', 'commands', 'general', '{"category": "general", "content": "# \u2705 Listed command\n\n- **Category**: general\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: The command has run. Exit status 0.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approval ID**: commands/listed (0be1028c-6358-492a-971d-848dcf6871fb)\n- **Outcome**: Change: Applied (at 2027-01-10T01:00:57Z)", "createdAt": "2027-01-10T01:00:57.137293Z", "createdBy": "auto_execute", "id": "0be1028c-6358-492a-971d-848dcf6871fb", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "success", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}'),
	(2, '39dc604f-0dd9-4c59-9011-b905bebd1bbc', '2027-01-10 01:01:49.937975+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: postgresql/repair (39dc604f-0dd9-4c59-9011-b905bebd1bbc)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:49Z)\n\n## Description\n\nMemory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.", "createdAt": "2027-01-10T01:01:49.937975Z", "createdBy": "approval_execution", "id": "39dc604f-0dd9-4c59-9011-b905bebd1bbc", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}'),
	(3, '790474b8-5cb7-4312-b6f2-2bed9f37f7b4', '2027-01-10 01:01:50.373197+00', 'postgresql', 'memory', '{"category": "memory", "content": "# \u2705 Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: postgresql/inc-1\n\n## Description\n\nweb \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-10T01:01:50.373197Z", "createdBy": "approval_execution", "id": "790474b8-5cb7-4312-b6f2-2bed9f37f7b4", "namespace": "postgresql", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web \u8a18\u61b6\u9ad4\u4e0d\u8db3. It began at noon.", "type": "INCIDENT_CASE"}'),
	(4, '75ab0f4f-0157-41a8-90a6-5da61c327374', '2027-01-10 01:01:52.590262+00', 'postgresql', 'general', '{"category": "general", "content": "# \u274c Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: postgresql/failed (75ab0f4f-0157-41a8-90a6-5da61c327374)\n- **Outcome**: Change: None (at 2027-01-10T01:01:52Z)\n\n## Steps\n\n- Step 1 (Failed, changed nothing): Scale cart from 1 to 2 replicas\n\n## Rollback\n\n- Not needed: nothing was changed.\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-10T01:01:52.590262Z", "createdBy": "approval_execution", "id": "75ab0f4f-0157-41a8-90a6-5da61c327374", "namespace": "postgresql", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}');
INSERT INTO public.countersign_knowledge_tag VALUES
	('listed_command', 1),
	('success', 1),
	('general', 1),
	('human_approved', 2),
	('success', 2),
	('memory', 2),
	('execution', 2),
	('human_approved', 3),
	('success', 3),
	('memory', 3),
	('incident', 3),
	('human_approved', 4),
	('failure', 4),
	('general', 4),
	('execution', 4),
	('execution_failed', 4);
INSERT INTO public.countersign_knowledge_term VALUES
	('0', 1, 1),
	('00', 1, 1),
	('01', 1, 1),
	('0be1028c', 1, 1),
	('10', 1, 1),
	('1028', 1, 1),
	('10t01', 1, 1),
	('2027', 1, 1),
	('492', 1, 1),
	('492a', 1, 1),
	('57', 1, 1),
	('57z', 1, 1),
	('6358', 1, 1),
	('6871', 1, 1),
	('848', 1, 1),
	('848dcf6871fb', 1, 1),
	('971', 1, 1),
	('971d', 1, 1),
	('a', 1, 1),
	('appli', 1, 1),
	('approv', 1, 1),
	('approval', 1, 1),
	('approvedcommand', 1, 1),
	('at', 1, 1),
	('automatic', 1, 1),
	('be', 1, 1),
	('c', 1, 1),
	('category', 1, 1),
	('chang', 1, 1),
	('command', 1, 3),
	('d', 1, 1),
	('dcf', 1, 1),
	('deployment', 1, 3),
	('echo', 1, 3),
	('exec', 1, 3),
	('exit', 1, 1),
	('fb', 1, 1),
	('general', 1, 2),
	('has', 1, 1),
	('hello', 1, 3),
	('high', 1, 1),
	('id', 1, 1),
	('kubectl', 1, 3),
	('level', 1, 1),
	('list', 1, 3),
	('of', 1, 1),
	('outcom', 1, 1),
	('path', 1, 1),
	('policy', 1, 1),
	('result', 1, 1),
	('risk', 1, 1),
	('run', 1, 1),
	('statu', 1, 1),
	('success', 1, 2),
	('t', 1, 1),
	('the', 1, 1),
	('web', 1, 3),
	('z', 1, 1),
	('0', 2, 1),
	('01', 2, 1),
	('0dd9', 2, 1),
	('1', 2, 2),
	('10', 2, 1),
	('10t01', 2, 1),
	('1s', 2, 1),
	('2027', 2, 1),
	('39', 2, 1),
	('39dc604f', 2, 1),
	('4', 2, 1),
	('49', 2, 1),
	('49z', 2, 1),
	('4c59', 2, 1),
	('59', 2, 1),
	('604', 2, 1),
	('9', 2, 1),
	('9011', 2, 1),
	('905', 2, 1),
	('alert', 2, 1),
	('alic', 2, 1),
	('and', 2, 1),
	('appli', 2, 1),
	('approv', 2, 3),
	('approval', 2, 1),
	('at', 2, 1),
	('b', 2, 1),
	('b905bebd1bbc', 2, 1),
	('bbc', 2, 1),
	('bebd', 2, 1),
	('befor', 2, 1),
	('by', 2, 1),
	('c', 2, 1),
	('category', 2, 1),
	('chang', 2, 1),
	('check', 2, 1),
	('command', 2, 1),
	('dc', 2, 1),
	('dd', 2, 1),
	('deployment', 2, 3),
	('description', 2, 1),
	('execution', 2, 2),
	('f', 2, 1),
	('for', 2, 1),
	('grow', 2, 1),
	('had', 2, 1),
	('has', 2, 1),
	('health', 2, 1),
	('healthy', 2, 1),
	('human', 2, 3),
	('id', 2, 1),
	('inc', 2, 2),
	('incident', 2, 1),
	('is', 2, 1),
	('kill', 2, 3),
	('kub', 2, 3),
	('kubectl', 2, 3),
	('kubepodoomkill', 2, 3),
	('level', 2, 1),
	('mad', 2, 1),
	('manually', 2, 1),
	('medium', 2, 1),
	('memory', 2, 2),
	('nam', 2, 1),
	('observ', 2, 1),
	('of', 2, 1),
	('only', 2, 1),
	('oom', 2, 3),
	('outcom', 2, 1),
	('path', 2, 1),
	('pod', 2, 3),
	('postgresql', 2, 2),
	('readiness', 2, 1),
	('ready', 2, 1),
	('repair', 2, 3),
	('request', 2, 1),
	('restart', 2, 3),
	('result', 2, 1),
	('risk', 2, 1),
	('rollout', 2, 3),
	('s', 2, 1),
	('success', 2, 2),
	('t', 2, 1),
	('the', 2, 1),
	('was', 2, 1),
	('web', 2, 3),
	('z', 2, 1),
	('不足', 2, 1),
	('憶體', 2, 1),
	('記憶', 2, 1),
	('體不', 2, 1),
	('1', 3, 2),
	('4', 3, 1),
	('5', 3, 1),
	('alert', 3, 1),
	('approv', 3, 2),
	('at', 3, 3),
	('began', 3, 3),
	('by', 3, 1),
	('category', 3, 1),
	('deployment', 3, 1),
	('description', 3, 1),
	('effectiveness', 3, 1),
	('human', 3, 2),
	('id', 3, 1),
	('inc', 3, 2),
	('incident', 3, 3),
	('it', 3, 3),
	('kill', 3, 3),
	('kub', 3, 3),
	('kubectl', 3, 1),
	('kubepodoomkill', 3, 3),
	('memory', 3, 2),
	('nam', 3, 1),
	('noon', 3, 3),
	('oom', 3, 3),
	('pod', 3, 3),
	('postgresql', 3, 2),
	('repair', 3, 2),
	('resolv', 3, 3),
	('restart', 3, 1),
	('rollout', 3, 1),
	('success', 3, 2),
	('web', 3, 3),
	('what', 3, 1),
	('不足', 3, 3),
	('憶體', 3, 3),
	('記憶', 3, 3),
	('體不', 3, 3),
	('0', 4, 1),
	('01', 4, 1),
	('0157', 4, 1),
	('1', 4, 1),
	('10', 4, 1),
	('10t01', 4, 1),
	('2', 4, 3),
	('2027', 4, 1),
	('327374', 4, 1),
	('4', 4, 1),
	('41', 4, 1),
	('41a8', 4, 1),
	('5', 4, 1),
	('52', 4, 1),
	('52z', 4, 1),
	('5da61c327374', 4, 1),
	('6', 4, 1),
	('61', 4, 1),
	('75', 4, 1),
	('75ab0f4f', 4, 1),
	('8', 4, 1),
	('90', 4, 1),
	('90a6', 4, 1),
	('a', 4, 1),
	('ab', 4, 1),
	('alic', 4, 1),
	('and', 4, 1),
	('api', 4, 1),
	('approv', 4, 3),
	('approval', 4, 1),
	('at', 4, 1),
	('by', 4, 1),
	('c', 4, 1),
	('cart', 4, 3),
	('category', 4, 1),
	('chang', 4, 1),
	('command', 4, 1),
	('da', 4, 1),
	('deployment', 4, 3),
	('description', 4, 1),
	('execution', 4, 2),
	('f', 4, 1),
	('fail', 4, 2),
	('failur', 4, 2),
	('from', 4, 1),
	('general', 4, 2),
	('human', 4, 3),
	('id', 4, 1),
	('inject', 4, 1),
	('kubectl', 4, 3),
	('level', 4, 1),
	('manually', 4, 1),
	('medium', 4, 1),
	('need', 4, 1),
	('non', 4, 1),
	('noon', 4, 1),
	('not', 4, 1),
	('noth', 4, 1),
	('outcom', 4, 1),
	('path', 4, 1),
	('postgresql', 4, 2),
	('reject', 4, 1),
	('repair', 4, 3),
	('replica', 4, 3),
	('request', 4, 1),
	('result', 4, 1),
	('risk', 4, 1),
	('rollback', 4, 1),
	('sal', 4, 1),
	('scal', 4, 3),
	('server', 4, 1),
	('step', 4, 1),
	('t', 4, 1),
	('the', 4, 1),
	('to', 4, 1),
	('was', 4, 1),
	('z', 4, 1);
INSERT INTO public.countersign_occurrence VALUES
	('790474b8-5cb7-4312-b6f2-2bed9f37f7b4', 'KubePodOOMKilled/9ea1363f15d4', 'postgresql', '2027-01-10 01:01:45+00');
INSERT INTO public.countersign_request VALUES
	('5b845ba7-d737-4160-b0d6-0dbd75e15b51', '2027-01-10 01:01:55.466522+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:53Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"bob\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"bob","operation":"Apply","time":"2027-01-10T01:01:55Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:53Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:55Z"}],"name":"denied","namespace":"postgresql","resourceVersion":"675","uid":"5b845ba7-d737-4160-b0d6-0dbd75e15b51"},"spec":{"action":"kubectl scale deployment/web --replicas=2","cancelled":false,"dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Not today.","decision":"Deny","groups":["sre"],"plan":"sha256:aebdf981dc4d2d7e7013815007884358d3dd25d1e15d5166e6e9493eeec64cbc","signer":"bob"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:53.987120Z","message":"Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:53.987120Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"False","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:55.466522Z","message":"Denied by bob: Not today.","observedGeneration":2,"reason":"Denied","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:54.153510Z","message":"Denied by bob: Not today.","reason":"Denied","status":"False","type":"Ready"},{"lastTransitionTime":"2027-01-10T01:01:55.467056Z","message":"Denied by bob: Not today.","reason":"Denied","status":"True","type":"Stalled"}],"expiresAt":"2027-01-17T01:01:53.000000Z","lifetime":{"seconds":604800,"since":"2027-01-10T01:01:53.000000Z"},"message":"Denied by bob: Not today.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None"},"phase":"Denied","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:aebdf981dc4d2d7e7013815007884358d3dd25d1e15d5166e6e9493eeec64cbc","managedBy":[],"oneAction":true,"plannedAt":"2027-01-10T01:01:53.987120Z","revision":1,"riskReasons":["the number of replicas changes"],"safeguards":{"observeSeconds":1,"rollback":true,"rollbackByDefault":true},"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":9,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"},"pods":0,"reachesNode":false,"risk":"medium","rollback":true,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/web from 1 to 2 replicas","target":{"apiVersion":"apps/v1","executed":"39dc604f-0dd9-4c59-9011-b905bebd1bbc","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"649","uid":"5940fcf5-4884-4b16-93b1-433a2bd49761"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"requiredSignatures":1,"riskLevel":"medium","signed":"0/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"","status":"success","time":"2027-01-10T01:01:53.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure","status":"success","time":"2027-01-10T01:01:53.987120Z","title":"Planned","type":"plan"},{"actor":"bob","actorRole":"signer","description":"Denied by bob: Not today.","signers":["bob"],"status":"success","time":"2027-01-10T01:01:55.466522Z","title":"Denied","type":"decide"}],"uid":"5b845ba7-d737-4160-b0d6-0dbd75e15b51"}}'),
	('75ab0f4f-0157-41a8-90a6-5da61c327374', '2027-01-10 01:01:52.588941+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:50Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-10T01:01:52Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:50Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:52Z"}],"name":"failed","namespace":"postgresql","resourceVersion":"668","uid":"75ab0f4f-0157-41a8-90a6-5da61c327374"},"spec":{"action":"kubectl scale deployment/cart --replicas=2","cancelled":false,"description":"Sale at noon.","dryRun":false,"requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:2c006ffb1133f4dbb7cf2d962da69522158c32ba9191c1b37293d98ce3a4727b","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-10T01:01:52.300939Z","attempts":[{"error":"injected","finishedAt":"2027-01-10T01:01:52.537517Z","startedAt":"2027-01-10T01:01:52.347814Z","transient":false}],"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:50.589860Z","message":"Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:52.300939Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:52.588941Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Blocked","status":"False","type":"Executed"},{"lastTransitionTime":"2027-01-10T01:01:52.588941Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","observedGeneration":2,"reason":"Failed","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:52.917472Z","message":"table countersign_knowledge, id 75ab0f4f-0157-41a8-90a6-5da61c327374","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"},{"lastTransitionTime":"2027-01-10T01:01:50.884977Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","reason":"Failed","status":"False","type":"Ready"},{"lastTransitionTime":"2027-01-10T01:01:52.919142Z","message":"The request failed, and nothing was changed. The API server rejected the change: injected.","reason":"Failed","status":"True","type":"Stalled"}],"effects":{"knowledge":{"since":"2027-01-10T01:01:52.917472Z","state":"Done"}},"expiresAt":"2027-01-17T01:01:50.000000Z","knowledge":{"entry":"75ab0f4f-0157-41a8-90a6-5da61c327374","location":"table countersign_knowledge, id 75ab0f4f-0157-41a8-90a6-5da61c327374","store":"sql"},"lifetime":{"seconds":604800,"since":"2027-01-10T01:01:50.000000Z"},"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","missingSignatures":[],"operation":"Scale","outcome":{"change":"None","observedAt":"2027-01-10T01:01:52.588941Z"},"phase":"Failed","plan":{"blastRadius":{"affected":[],"allReplicas":false,"disruptionBudgets":[],"pods":0,"services":[],"workloads":[]},"digest":"sha256:2c006ffb1133f4dbb7cf2d962da69522158c32ba9191c1b37293d98ce3a4727b","managedBy":[],"oneAction":true,"plannedAt":"2027-01-10T01:01:50.589860Z","revision":1,"riskReasons":["the number of replicas changes"],"safeguards":{"observeSeconds":1,"rollback":true,"rollbackByDefault":true},"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/cart"}],"allChanges":[],"changes":[{"after":"2","before":"1","field":"spec.replicas"}],"dangers":[],"deletes":[],"effect":"sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665","format":9,"operation":{"scale":{"replicas":2},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"},"pods":0,"reachesNode":false,"risk":"medium","rollback":true,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Scale Deployment postgresql/cart from 1 to 2 replicas","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart","namespace":"postgresql","resourceVersion":"608","uid":"267d367d-87a6-4cf4-9920-3ebd6db5ba5b"},"undo":{"scale":{"replicas":1},"target":{"kind":"Deployment","name":"cart","namespace":"postgresql"},"type":"Scale"}}],"summary":"Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"progress":{"checks":[],"failure":{"cause":"ActionFailed","message":"The API server rejected the change: injected","reason":"Blocked","rollBack":true,"step":0},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"rollback":[],"steps":[{"changed":false,"message":"The API server rejected the change: injected","startedAt":"2027-01-10T01:01:52.421952Z","state":"Failed","step":0}],"urlChecks":[],"writer":"579836e9f705222d"},"requiredSignatures":1,"result":{"cause":"ActionFailed","change":"None","changed":false,"durationMilliseconds":190,"message":"The request failed, and nothing was changed. The API server rejected the change: injected.","note":{"cause":"The API server rejected the change: injected.","happened":"The API server rejected the change: injected.","needsAttention":false,"state":"The request failed, and nothing was changed."},"podSpecs":{"Deployment postgresql/cart":"884a14fd2268fb6b"},"steps":[],"workloads":[]},"riskLevel":"medium","signed":"1/1","target":"Deployment/cart","timeline":[{"actor":"agent","actorRole":"requester","description":"Sale at noon.","status":"success","time":"2027-01-10T01:01:50.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure","status":"success","time":"2027-01-10T01:01:50.589860Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-10T01:01:52.300939Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"The API server rejected the change: injected.","status":"error","time":"2027-01-10T01:01:52.588941Z","title":"Failed","type":"exec"}],"uid":"75ab0f4f-0157-41a8-90a6-5da61c327374","workloads":[{"baseline":{"at":"2027-01-10T01:01:52.360462Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"0de3c0ad0c69a39a","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/cart","ready":1,"readyChanges":[]}]}}'),
	('39dc604f-0dd9-4c59-9011-b905bebd1bbc', '2027-01-10 01:01:49.930116+00', 'postgresql', '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","metadata":{"creationTimestamp":"2027-01-10T01:01:46Z","generation":2,"managedFields":[{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:signatures":{"k:{\"signer\":\"alice\"}":{".":{},"f:comment":{},"f:decision":{},"f:groups":{},"f:plan":{},"f:signer":{}}}}},"manager":"alice","operation":"Apply","time":"2027-01-10T01:01:48Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:action":{},"f:cancelled":{},"f:description":{},"f:dryRun":{},"f:incident":{},"f:retry":{".":{},"f:delay":{},"f:limit":{}},"f:serviceAccountName":{},"f:verify":{".":{},"f:enabled":{},"f:timeout":{}}}},"manager":"kubectl-countersign","operation":"Update","time":"2027-01-10T01:01:46Z"},{"apiVersion":"countersign.dev/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:status":{}},"manager":"countersign","operation":"Update","subresource":"status","time":"2027-01-10T01:01:50Z"}],"name":"repair","namespace":"postgresql","resourceVersion":"659","uid":"39dc604f-0dd9-4c59-9011-b905bebd1bbc"},"spec":{"action":"kubectl rollout restart deployment/web","cancelled":false,"description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","dryRun":false,"incident":"inc-1","requestedBy":"agent","retry":{"delay":"30s","limit":2},"serviceAccountName":"countersign-executor","signatures":[{"comment":"Go ahead.","decision":"Approve","groups":["sre"],"plan":"sha256:4b59b189784a430c4a2eb618c7fe5c102b4a209f2cfd99bf41d2f159662462d6","signer":"alice"}],"verify":{"enabled":true,"timeout":"5m"}},"status":{"approval":{"mode":"Signatures","signers":["alice"]},"approvedAt":"2027-01-10T01:01:48.498017Z","attempts":[{"finishedAt":"2027-01-10T01:01:49.908101Z","startedAt":"2027-01-10T01:01:48.546199Z"}],"completedOn":"2027-01-10","conditions":[{"lastTransitionTime":"2027-01-10T01:01:46.903751Z","message":"Restart Deployment postgresql/web (1 pod)","observedGeneration":1,"reason":"Planned","status":"True","type":"Planned"},{"lastTransitionTime":"2027-01-10T01:01:48.498017Z","message":"Approved by alice.","observedGeneration":2,"reason":"QuorumReached","status":"True","type":"Approved"},{"lastTransitionTime":"2027-01-10T01:01:48.849266Z","message":"The change has been applied.","observedGeneration":2,"reason":"Applied","status":"True","type":"Executed"},{"lastTransitionTime":"2027-01-10T01:01:49.930116Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Done","status":"True","type":"Verified"},{"lastTransitionTime":"2027-01-10T01:01:49.930116Z","message":"web is healthy. The change was made. Only readiness was checked.","observedGeneration":2,"reason":"Succeeded","status":"True","type":"Finished"},{"lastTransitionTime":"2027-01-10T01:01:50.761632Z","message":"table countersign_knowledge, id 39dc604f-0dd9-4c59-9011-b905bebd1bbc","observedGeneration":2,"reason":"Recorded","status":"True","type":"Recorded"},{"lastTransitionTime":"2027-01-10T01:01:50.311269Z","message":"The request is Succeeded.","reason":"Succeeded","status":"True","type":"Ready"}],"effects":{"incident":{"message":"Incident inc-1: Resolved.","since":"2027-01-10T01:01:50.649134Z","state":"Done"},"knowledge":{"since":"2027-01-10T01:01:50.307270Z","state":"Done"},"learning":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.","since":"2027-01-10T01:01:50.761632Z","state":"Done"},"playbook":{"message":"Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.","since":"2027-01-10T01:01:50.718720Z","state":"Done"}},"expiresAt":"2027-01-17T01:01:46.000000Z","knowledge":{"entry":"39dc604f-0dd9-4c59-9011-b905bebd1bbc","location":"table countersign_knowledge, id 39dc604f-0dd9-4c59-9011-b905bebd1bbc","store":"sql"},"lifetime":{"seconds":604800,"since":"2027-01-10T01:01:46.000000Z"},"message":"web is healthy. The change was made. Only readiness was checked.","missingSignatures":[],"operation":"RestartRollout","outcome":{"change":"Applied","health":"Healthy","observedAt":"2027-01-10T01:01:49.930116Z"},"phase":"Succeeded","plan":{"blastRadius":{"affected":[{"allReplicas":false,"name":"Deployment postgresql/web","needsRestart":false,"pods":1}],"allReplicas":false,"disruptionBudgets":[],"pods":1,"services":[],"workloads":["Deployment postgresql/web: 1 pod"]},"digest":"sha256:4b59b189784a430c4a2eb618c7fe5c102b4a209f2cfd99bf41d2f159662462d6","managedBy":[],"noRollback":{"reason":"NoReverse"},"plannedAt":"2027-01-10T01:01:46.903751Z","revision":1,"riskReasons":["pods may be replaced"],"safeguards":{"observeSeconds":1},"steps":[{"affects":[{"how":"Spec","name":"Deployment postgresql/web"}],"allChanges":[],"changes":[{"after":"the time of the approval","field":"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"}],"dangers":[],"deletes":[],"effect":"sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141","format":2,"operation":{"target":{"kind":"Deployment","name":"web","namespace":"postgresql"},"type":"RestartRollout"},"reachesNode":false,"serverWarnings":[],"state":"1 of 1 replicas are ready.","summary":"Restart Deployment postgresql/web (1 pod)","target":{"apiVersion":"apps/v1","kind":"Deployment","name":"web","namespace":"postgresql","resourceVersion":"609","uid":"5940fcf5-4884-4b16-93b1-433a2bd49761"}}],"summary":"Restart Deployment postgresql/web (1 pod)","warnings":[]},"policies":[{"digest":"sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110","name":"default"}],"progress":{"checks":[],"observation":"Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.","observedSince":"2027-01-10T01:01:48.848780Z","observedUntil":"2027-01-10T01:01:49.848780Z","podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"rollback":[],"steps":[{"changed":true,"message":"1 of 1 replicas are available","startedAt":"2027-01-10T01:01:48.605151Z","state":"Succeeded","step":0,"updatedPods":1,"verified":true,"verifyingSince":"2027-01-10T01:01:48.803195Z"}],"urlChecks":[],"writer":"6d821e8dfa19d37c"},"requiredSignatures":1,"result":{"change":"Applied","changed":true,"durationMilliseconds":1362,"health":"Healthy","message":"web is healthy. The change was made. Only readiness was checked.","note":{"needsAttention":false,"state":"web is healthy. The change was made. Only readiness was checked."},"podSpecs":{"Deployment postgresql/web":"884a14fd2268fb6b"},"steps":[],"workloads":[{"desired":1,"name":"Deployment postgresql/web","ready":1}]},"riskLevel":"medium","signed":"1/1","target":"Deployment/web","timeline":[{"actor":"agent","actorRole":"requester","description":"Memory grows. \u8a18\u61b6\u9ad4\u4e0d\u8db3.","status":"success","time":"2027-01-10T01:01:46.000000Z","title":"Proposed","type":"propose"},{"actor":"countersign","actorRole":"planner","description":"Restart Deployment postgresql/web (1 pod)","status":"success","time":"2027-01-10T01:01:46.903751Z","title":"Planned","type":"plan"},{"actor":"alice","actorRole":"signer","description":"Approved by alice.","signers":["alice"],"status":"success","time":"2027-01-10T01:01:48.498017Z","title":"Approved","type":"sign"},{"actor":"countersign","actorRole":"executor","description":"Deployment/web @ postgresql, 1362 ms","status":"success","time":"2027-01-10T01:01:49.930116Z","title":"Executed","type":"exec"}],"uid":"39dc604f-0dd9-4c59-9011-b905bebd1bbc","workloads":[{"baseline":{"at":"2027-01-10T01:01:48.566204Z","desired":1,"failingPods":[],"idleNeighbors":"","probes":"430adcde9c8fa52d","ready":1,"starting":0,"startupSeconds":0,"stayUpSeconds":0},"desired":1,"interruptions":[],"name":"Deployment postgresql/web","ready":1,"readyChanges":[]}]}}');
INSERT INTO public.countersign_schema VALUES
	('0002');
INSERT INTO public.countersign_vocabulary VALUES
	('0'),
	('00'),
	('01'),
	('0be1028c'),
	('10'),
	('1028'),
	('10t01'),
	('2027'),
	('492'),
	('492a'),
	('57'),
	('57z'),
	('6358'),
	('6871'),
	('848'),
	('848dcf6871fb'),
	('971'),
	('971d'),
	('a'),
	('appli'),
	('approv'),
	('approval'),
	('approvedcommand'),
	('at'),
	('automatic'),
	('be'),
	('c'),
	('category'),
	('chang'),
	('command'),
	('d'),
	('dcf'),
	('deployment'),
	('echo'),
	('exec'),
	('exit'),
	('fb'),
	('general'),
	('has'),
	('hello'),
	('high'),
	('id'),
	('kubectl'),
	('level'),
	('list'),
	('of'),
	('outcom'),
	('path'),
	('policy'),
	('result'),
	('risk'),
	('run'),
	('statu'),
	('success'),
	('t'),
	('the'),
	('web'),
	('z'),
	('0dd9'),
	('1'),
	('1s'),
	('39'),
	('39dc604f'),
	('4'),
	('49'),
	('49z'),
	('4c59'),
	('59'),
	('604'),
	('9'),
	('9011'),
	('905'),
	('alert'),
	('alic'),
	('and'),
	('b'),
	('b905bebd1bbc'),
	('bbc'),
	('bebd'),
	('befor'),
	('by'),
	('check'),
	('dc'),
	('dd'),
	('description'),
	('execution'),
	('f'),
	('for'),
	('grow'),
	('had'),
	('health'),
	('healthy'),
	('human'),
	('inc'),
	('incident'),
	('is'),
	('kill'),
	('kub'),
	('kubepodoomkill'),
	('mad'),
	('manually'),
	('medium'),
	('memory'),
	('nam'),
	('observ'),
	('only'),
	('oom'),
	('pod'),
	('postgresql'),
	('readiness'),
	('ready'),
	('repair'),
	('request'),
	('restart'),
	('rollout'),
	('s'),
	('was'),
	('不足'),
	('憶體'),
	('記憶'),
	('體不'),
	('5'),
	('began'),
	('effectiveness'),
	('it'),
	('noon'),
	('resolv'),
	('what'),
	('0157'),
	('2'),
	('327374'),
	('41'),
	('41a8'),
	('52'),
	('52z'),
	('5da61c327374'),
	('6'),
	('61'),
	('75'),
	('75ab0f4f'),
	('8'),
	('90'),
	('90a6'),
	('ab'),
	('api'),
	('cart'),
	('da'),
	('fail'),
	('failur'),
	('from'),
	('inject'),
	('need'),
	('non'),
	('not'),
	('noth'),
	('reject'),
	('replica'),
	('rollback'),
	('sal'),
	('scal'),
	('server'),
	('step'),
	('to');
SELECT pg_catalog.setval('public.countersign_event_number_seq', 13, true);
SELECT pg_catalog.setval('public.countersign_knowledge_number_seq', 4, true);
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
