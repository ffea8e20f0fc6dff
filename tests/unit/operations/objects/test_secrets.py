"""Which texts contain a password, and what is shown of them."""

import json
import re
import shlex
from typing import Any

import yaml
from hypothesis import given
from hypothesis import strategies as st

from countersign.operations.objects.secrets import (
    PRIVATE_KEY,
    TOKEN_FORMS,
    contains_secret,
    passwords_in,
    without_secrets,
)
from countersign.parsing.request_secrets import exposed_secret, public_action, secret_problem
from tests.support.for_each import for_each
from tests.support.objects.builders import request

SECRETS = {
    "env PGPASSWORD=hunter2 psql -h db": "env PGPASSWORD=(hidden) psql -h db",
    "mysql --password hunter2 -u root": "mysql --password (hidden) -u root",
    "mysql -uroot -phunter2 shop": "mysql -uroot -p(hidden) shop",
    "redis-cli -a hunter2 ping": "redis-cli -a (hidden) ping",
    "mongo admin -u a -p hunter2 --quiet": "mongo admin -u a -p (hidden) --quiet",
    "/bin/mongosh --eval 'a; b' -p=hunter2": "/bin/mongosh --eval 'a; b' -p=(hidden)",
    "mongodump \\\n  -p 'hunter2 is it'": "mongodump \\\n  -p (hidden)",
    "cqlsh db -u a -p hunter2": "cqlsh db -u a -p (hidden)",
    "command: [mysql, -phunter2, shop]": "command: [mysql, -p(hidden), shop]",
    "cypher-shell -u a -p hunter2": "cypher-shell -u a -p (hidden)",
    "nodetool -u a -pw hunter2 status": "nodetool -u a -pw (hidden) status",
    "sqlcmd -U sa -P hunter2": "sqlcmd -U sa -P (hidden)",
    "mariadb-dump -P 3306 -phunter2": "mariadb-dump -P 3306 -p(hidden)",
    "sqlplus -s web/hunter2@db": "sqlplus -s web/(hidden)",
    "redis-cli -p 6379 AUTH hunter2": "redis-cli -p 6379 AUTH (hidden)",
    "valkey-cli CONFIG SET requirepass hunter2": "valkey-cli CONFIG SET requirepass (hidden)",
    "rabbitmqctl change_password web hunter2": "rabbitmqctl change_password web (hidden)",
    'db.createUser({user: "a", pwd: "hunter2"})': 'db.createUser({user: "a", pwd: (hidden)})',
    'db.auth("a", "hunter2")': 'db.auth("a", (hidden))',
    "db.changeUserPassword('a','hunter2')": "db.changeUserPassword('a',(hidden))",
    "Server=db;Uid=a;Pwd=hunter2;": "Server=db;Uid=a;Pwd=(hidden);",
    "IDENTIFIED WITH sha256 BY 'hunter2'": "IDENTIFIED WITH sha256 BY (hidden)",
    "tool --api-key=hunter2 --port 80": "tool --api-key=(hidden) --port 80",
    "tool --apiKey 'hunter2 is it' -v": "tool --apiKey (hidden) -v",
    'curl -H "Authorization: Bearer hunter2" web': 'curl -H "Authorization: Bearer (hidden)" web',
    "curl -H X-Api-Key:hunter2 web": "curl -H X-Api-Key:(hidden) web",
    "curl -sku admin:hunter2 web": "curl -sku admin:(hidden) web",
    "postgres://web:hunter2@db refused": "postgres://web:(hidden) refused",
    "sent Bearer hunter2hunter2hunter2 to web": "sent Bearer (hidden) to web",
    "ALTER USER web PASSWORD 'hunter2'": "ALTER USER web PASSWORD (hidden)",
    '{"user": "a", "password": "hunter2"}': '{"user": "a", "password": (hidden)}',
    "AWS_SECRET_ACCESS_KEY=hunter2": "AWS_SECRET_ACCESS_KEY=(hidden)",
    "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNza\nAAAA-A==\n-----END OPENSSH PRIVATE KEY-----": "-----BEGIN OPENSSH PRIVATE KEY-----(hidden)-----END OPENSSH PRIVATE KEY-----",
    "level=info token=hunter2 msg=ok": "level=info token=(hidden) msg=ok",
    "DB_PASSWORD_REPLICA=changeme psql": "DB_PASSWORD_REPLICA=(hidden) psql",
    "['password' => 'hunter2']": "['password' => (hidden)]",
    "PASSWORD2=hunter2": "PASSWORD2=(hidden)",
    "API_KEY_PROD=hunter2": "API_KEY_PROD=(hidden)",
    '{"clientSecretOld": "hunter2"}': '{"clientSecretOld": (hidden)}',
    "db.password.replica: hunter2": "db.password.replica: (hidden)",
    "tool --token-staging hunter2 -v": "tool --token-staging (hidden) -v",
    "postgres://web:hunter/2+x@db:5432/shop down": "postgres://web:(hidden) down",
    "amqp://web:/hunter2+x@queue": "amqp://web:/(hidden)",
    "user       = web\npassword   = hunter2": "user       = web\npassword   = (hidden)",
    "password:\t\thunter2": "password:\t\t(hidden)",
    "port 6379\nrequirepass hunter2\nsave 60": "port 6379\nrequirepass (hidden)\nsave 60",
    'masterauth  "hunter2 is it"': "masterauth  (hidden)",
    "<db><password>hunter2; it</password></db>": "<db><password>(hidden)</password></db>",
}


@for_each("text", SECRETS)
def test_a_password_is_found_and_hidden(text: str) -> None:
    assert contains_secret(text)
    assert without_secrets(text) == SECRETS[text]


@for_each(
    "text",
    [
        "tool --password-file /run/secrets/x --token-ttl 5m --key-id 7",
        "PGPASSWORD=$DB_PASSWORD psql",
        "mysql -p shop",
        "psql -h db -p 5432 shop",
        "redis-cli -p 6379 ping",
        "mysql -h db -P 3306",
        "mongosh --port 27017 -u a -p --quiet",
        "mongosh -u a -p=$MONGO_PASSWORD",
        "sqlcmd -p -Q select",
        'mongosh -u a -p "$MONGO_PASSWORD"',
        'mysql -p"${MYSQL_ROOT_PASSWORD}" shop',
        "kubectl exec mongo -- mkdir -p data",
        "kubectl exec mysql-0 -- ss -plnt",
        "kubectl logs mongo-0 -p mongod",
        """kubectl patch sts mongo -p '{"spec": {"replicas": 1}}'""",
        """kubectl patch sts mysql --type=json -p='[{"op": "remove", "path": "/a"}]'""",
        "kubectl patch sts mongo -p 'spec: {replicas: 1}'",
        "sqlplus / as sysdba @scripts/fix.sql",
        "redis-cli CONFIG SET requirepass ''",
        "redis-cli DEL auth sessions",
        "db.createUser({user: 'a', pwd: passwordPrompt()})",
        'PWD=/app OLDPWD=app {"pwd": "/app"} sh: pwd: not found',
        "token: true",
        "max_token=500",
        "Access denied for user 'root'@'localhost' (using password: YES)",
        "Enter password:\nready",
        "curl -u admin web",
        "docker run -u 1000:1000 -p 80:80 web",
        "date -u +%H:%M",
        "http://web:80/a@b",
        "kubectl get secret web",
        "grep password /etc/x",
        "KEYCLOAK_URL=https://sso AUTHOR=me TOKENIZER=bpe bypass=all",
        "PASSWORD_FILE=/run/db2 PASSWORD_FILE=db2.txt TOKEN_TTL=1h SECRET_NAME=db2",
        "secretName: web2-tls, tokenUrl: https://sso/oauth2, AWS_ACCESS_KEY_ID=minio1",
        "TOKEN_REFRESH=1h30m TOKEN_BUCKET=1000000 SECRET_SCOPE=my-team TOKEN_REVIEW=https://sso",
        "TOKEN_SIGNING_ALG=RS256 SECRET_MANAGER_PROJECT=shop-prod-4711",
        "password_encryption = scram-sha-256",
        "kubectl set image deploy/web token-service=example/token-service:3f2a9c1",
        "Deployment shop/password-reset: CrashLoopBackOff",
        "oci://registry:5000/web@sha256:ab http://[::1]:80/a@b http://web:${PORT}/a@b",
        "Set requirepass in the file. Use --key <password> or <password></password>.",
        "npm_config_registry=x task-ant-runner sk_live_... https://hooks.slack.com/services/",
    ],
)
def test_everything_else_is_shown(text: str) -> None:
    assert not contains_secret(text)
    assert without_secrets(text) == text


def made_up(length: int) -> str:
    """The end of a token. Secret scanners would report a whole one in this file."""
    return ("Ab1" * length)[:length]


TOKENS = {
    "Stripe": f"sk_live_{made_up(24)}",
    "Stripe webhooks": f"whsec_{made_up(32)}",
    "GitHub": f"ghp_{made_up(36)}",
    "GitHub, fine-grained": f"github_pat_{made_up(22)}_{made_up(59)}",
    "GitLab": f"glpat-{made_up(27)}.01.{made_up(9)}",
    "Slack": f"xoxb-{'1' * 12}-{'2' * 12}-{made_up(24)}",
    "AWS": f"AKIA{'B2' * 8}",
    "Google": f"AIza{made_up(35)}",
    "OpenAI": f"sk-proj-{made_up(120)}",
    "OpenAI, older": f"sk-{made_up(48)}",
    "Anthropic": f"sk-ant-api03-{made_up(95)}",
    "npm": f"npm_{made_up(36)}",
    "SendGrid": f"SG.{made_up(22)}.{made_up(43)}",
    "JWT": f"eyJ{made_up(33)}.eyJ{made_up(60)}.{made_up(43)}",
    "Slack webhook": f"https://hooks.slack.com/services/T{'0' * 8}/B{'0' * 8}/{made_up(24)}",
    "Discord webhook": f"https://discord.com/api/webhooks/{'1' * 18}/{made_up(68)}",
    "Teams connector": f"https://a.example/webhookb2/a@b/IncomingWebhook/{made_up(32)}/{made_up(36)}",
    "Teams workflow": f"https://a.example:443/workflows/{'0' * 200}?sv=1.0&sig={made_up(43)}",
}


@for_each("service", TOKENS)
def test_a_token_is_recognized_by_its_form_under_any_name(service: str) -> None:
    token = TOKENS[service]
    assert "Ab1" not in without_secrets(f"sent {token} twice")
    assert re.fullmatch(r"sent \S*\(hidden\) twice", without_secrets(f"sent {token} twice"))
    for action, name in (
        (f"kubectl set env deploy/web UPSTREAM='{token}'", "UPSTREAM"),
        (f"kubectl exec web-0 -- notify '{token}'", "token"),
    ):
        assert f"add --not-password={name}, or" in secret_problem({"action": action})
        assert secret_problem({"action": action, "notPasswords": [name]}) is None


@given(st.one_of(st.from_regex(re.compile(form, re.ASCII), fullmatch=True) for form in TOKEN_FORMS))
def test_whatever_has_the_form_of_a_token_is_reported_in_any_place(token: str) -> None:
    for value in (
        f"中{token}",
        {token: {}},
        {"manifest": f"a: b  # C:\\ {token}"},
        {"manifest": f"{token}: {{a: b}}"},
        {"TLS_SECRET": token},
        f"password=${{A}}/{token}",
    ):
        assert contains_secret(value)


def test_a_token_is_never_the_name_in_an_error() -> None:
    token = TOKENS["GitHub"]
    assert {each.name for each in passwords_in(f"{token}=sk_live_{made_up(24)}")} == {"token"}


def test_the_forms_of_tokens_are_short_and_valid_for_re2() -> None:
    assert len("|".join(TOKEN_FORMS)) <= 500
    assert not re.search(r"\(\?|[*+?}]\+|\\[1-9]", "|".join(TOKEN_FORMS))


TARGET = {"kind": "Deployment", "name": "web"}
PROPOSALS: dict[str, dict[str, Any]] = {
    "a command": {"action": "kubectl set env deployment/web DB_PASSWORD=hunter2"},
    "what cannot be parsed": {
        "action": "kubectl create secret generic web --from-literal=password=hunter2"
    },
    "a link": {"links": [{"name": "graph", "url": "https://grafana.example/d?token=hunter2"}]},
    "variables": {
        "operation": {
            "type": "SetEnv",
            "target": TARGET,
            "setEnv": {"set": {"DB_PASSWORD": "hunter2"}},
        }
    },
    "words of a command": {
        "operation": {
            "type": "Exec",
            "target": {"kind": "Pod", "name": "web-0"},
            "exec": {"command": ["mysql", "--password", "hunter2"]},
        }
    },
    "a variable in a YAML patch": {
        "operation": {
            "type": "Patch",
            "target": TARGET,
            "patch": {"patch": "env:\n- name: DB_PASSWORD\n  value: hunter2\n"},
        }
    },
    "a field of a JSON patch": {
        "operation": {
            "type": "Patch",
            "target": {"kind": "ConfigMap", "name": "web"},
            "patch": {
                "type": "json",
                "patch": '[{"op": "add", "path": "/data/db_password", "value": "hunter2"}]',
            },
        }
    },
    "a comment in a manifest": {
        "operation": {"type": "Apply", "apply": {"manifest": "kind: Pod  # password: hunter2"}}
    },
    "a comment after a patch": {"action": "kubectl patch cm a -p '{data: {a: b}}' # token=hunter2"},
    "a file in a manifest": {
        "operation": {
            "type": "Apply",
            "apply": {"manifest": "kind: ConfigMap\ndata:\n  ini: 'db_password = hunter2'\n"},
        }
    },
}


@for_each("what", PROPOSALS)
def test_a_proposal_with_a_password_is_recognised_and_not_repeated(what: str) -> None:
    proposal = request(**PROPOSALS[what])
    assert exposed_secret(proposal)
    assert public_action(proposal) == "(hidden)"


def test_a_reference_to_a_secret_contains_none() -> None:
    variable = "{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}"
    patch = {"patch": f"env: [{variable}]\nimagePullSecrets: [{{name: registry}}]"}
    proposal = request(operation={"type": "Patch", "target": TARGET, "patch": patch})
    assert not exposed_secret(proposal)
    assert "secretKeyRef" in public_action(proposal)


HASH = "ab" * 32


@for_each(
    ("text", "field"),
    [
        ("nginx.ingress.kubernetes.io/auth-secret: staff-logins", None),
        ("nginx.ingress.kubernetes.io/auth-tls-secret: 'shop/ca'", None),
        ("vault.hashicorp.com/tls-secret: vault-tls", None),
        (f"checksum/secret: {HASH}", None),
        ("passwordSecret:\n  secretName: kafka-user\n  password: my-key", None),
        ("passwordSecret: {password: my-key, secretName: kafka-user}", None),
        ("example.com/client-secret: hunter22", "example.com/client-secret"),
        ("example.com/auth-secret: Hunter+22", "example.com/auth-secret"),
        (f"checksum/secret: {HASH[:40]}", None),
        ("checksum/secret: hunter22", "checksum/secret"),
        ("auth-secret: hunter22", "auth-secret"),
        ("passwordSecret: {secretName: a, password: key}\npassword: hunter22", "password"),
        ("url: postgres://web:hunter22@db", "url"),
        ("args: [mysql, -phunter22]", "mysql"),
        ("args: [backup, --db-password, hunter22]", "--db-password"),
        ("nginx.ingress.kubernetes.io/canary-by-cookie: beta", None),
        ("cookie: session=hunter22", "cookie"),
        ("SESSION_COOKIE: f00d4ca7", "SESSION_COOKIE"),
        ("RABBITMQ_ERLANG_COOKIE: secretcookie", "RABBITMQ_ERLANG_COOKIE"),
        ("TLS_SECRET: web-tls", None),
        ("TLS_SECRET: Hunter+22", "TLS_SECRET"),
        ("TLS_SECRET: Xk9fQ2mZp7Lw4Rt8", "TLS_SECRET"),
        ("EXISTING_SECRET: postgres-auth", None),
        ("JWT_SECRET: changeme", "JWT_SECRET"),
        ("MAX_TOKEN: '128000'", None),
        ("API_TOKEN: '48291047'", "API_TOKEN"),
        ("PASSWORD: '12345678'", "PASSWORD"),
        ("DB_PASSWORD: hunter2", "DB_PASSWORD"),
        ("RELEASE_COOKIE: secretcookie", "RELEASE_COOKIE"),
        ("MINIO_TOKEN: '12345678'", "MINIO_TOKEN"),
        ("CA_SECRET: 3f2a9c1b7d4e8f60a1b2c3d4e5f60718", "CA_SECRET"),
        ("AUTH_SECRET: changeme", "AUTH_SECRET"),
        ("serverCASecret: db-ca", None),
        ("args: [--requirepass, hunter22]", "--requirepass"),
        ("password: '?x9Kq'", "password"),
        ("env: [{name: DB_PASSWORD_REPLICA, value: '(x9Kq'}]", "DB_PASSWORD_REPLICA"),
        ("API_TOKEN_EU: 550e8400-e29b-41d4-a716-446655440000", "API_TOKEN_EU"),
        ("tokenHelp: Ask the team for 1 token", None),
        ("redis.conf: requirepass hunter22", "requirepass"),
        ("users.xml: <password>hunter22</password>", "password"),
        ("users.xml: <password>${DB_PASSWORD}</password>", None),
        ("DSN: web:hunter22@tcp(db:3306)/shop", "web"),
        ("DSN: web:$(PASSWORD)@tcp(db:3306)/shop", None),
        ("STRIPE_SECRET: arn:aws:secretsmanager:eu-west-1:123456789012:secret:stripe", None),
        ("SECRET_KEY_BASE: 3f1c9a7be02d48c6", "SECRET_KEY_BASE"),
        ("args: [pg_dump, --no-password, shop]", None),
        ("password: '$Wn%bB$1v'", "password"),
        ("args: [--password, '(x9Kq']", "--password"),
        ("""user.json: '{"user": "web", "pwd": "hunter22"}'""", "pwd"),
        ("env: [{name: PWD, value: /app}]", None),
        ("""otel.yaml: 'Authorization: "Bearer ${env:TOKEN}"'""", None),
        ("""settings.py: 'SECRET_KEY = os.environ["SECRET_KEY"]'""", None),
        ("""database.yml: 'password: <%= ENV.fetch("DB_PASSWORD") %>'""", None),
        ("id: arn:aws:secretsmanager:eu-west-1:123456789012:secret:prod/db-AbCdEf", None),
        ("password: 12345678", "password"),
        ("password: '$uper$ecret!'", "password"),
        ("password: '(x9&Kq'", "password"),
        ("password: '{{ .password }}'", None),
        ("ALLOW_EMPTY_PASSWORD: 'yes'", None),
        ("""app.yaml: 'password: "${DB_PASSWORD}"'""", None),
        ("""app.json: '{"password": "", "user": "web"}'""", None),
        ("""app.json: '{"db": {"password": "hunter22"}}'""", "password"),
        ('script: "TOKEN=\\n  echo done"', None),
        ("headers: [{name: Authorization, value: Bearer $(TOKEN)}]", None),
        ("env: [{name: DB_URL, value: 'postgres://web:hunter22@db'}]", "DB_URL"),
        ("spec: {data: [{secretKey: username, remoteRef: {key: db}}]}", None),
        ("spec: {data: [{match: {secretKey: API_KEY}}]}", None),
        ("data: {secretKey: hunter22}", "secretKey"),
        (f"encryptedData: {{password: {'AgB+' * 90}}}", None),
        ("encryptedData: {password: hunter22}", "password"),
        (f"data: {{password: {'AgB+' * 90}}}", "password"),
        ("key: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpNSUlF", PRIVATE_KEY),
        ("key: '-----BEGIN PRIVATE KEY----- {{ .key }}'", None),
    ],
)
def test_the_name_of_a_secret_is_not_a_password(text: str, field: str | None) -> None:
    for written in (text, json.dumps(yaml.safe_load(text))):
        assert next((p.name for p in passwords_in({"manifest": written})), None) == field


@for_each(
    "script",
    [
        'curl -H "Authorization: Bearer $TOKEN" web',
        'curl -H "Authorization: token ${GITHUB_TOKEN}" web',
        'curl -H "Authorization: Bearer "$TOKEN "http://web"',
        'curl -H "Authorization: Bearer $(cat /run/token)" web',
        'curl -u "admin:$PASSWORD" web',
        "PGPASSWORD=`cat /run/pw` psql",
        'PGPASSWORD="$pw" psql',
        "psql -c \"ALTER USER web PASSWORD '$NEW'\"",
        'mysql -p"${MYSQL_ROOT_PASSWORD:?}" -e "${API_TOKEN:-}"',
        'redis-cli -a "$REDIS_PASSWORD" ping',
        'psql "postgres://web:$PW@db/shop"',
    ],
)
def test_a_variable_is_no_password_in_any_spelling(script: str) -> None:
    for command in ("exec web-0", "run smoke --rm -i --restart=Never --image=curl"):
        assert not secret_problem({"action": f"kubectl {command} -- sh -c {shlex.quote(script)}"})


@for_each(
    ("action", "names"),
    [
        ("kubectl set env deploy/web A_TOKEN=eos B_COOKIE=sid", ["A_TOKEN", "B_COOKIE"]),
        ("kubectl exec web-0 -- mysql -pretty", ["mysql"]),
        ("kubectl exec web-0 -- tool --page-token next", ["--page-token"]),
        ("kubectl exec web-0 -- curl ftp://anonymous:guest@mirror", ["URL"]),
        ("kubectl annotate deploy web example.com/token=eos", ["example.com/token"]),
        ("""kubectl patch cm a -p '{"data": {"a.ini": "x\\nstop_token = eos"}}'""", ["stop_token"]),
        (
            """kubectl patch cm a --type=json -p '[{op: add, path: /data/token, value: eos}]'""",
            ["token"],
        ),
    ],
)
def test_the_error_names_what_a_statement_has_to_list(action: str, names: list[str]) -> None:
    options = " ".join(f"--not-password={name}" for name in names)
    assert f"add {options}, or" in secret_problem({"action": action})
    assert secret_problem({"action": action, "notPasswords": [*names[1:], "other"]})
    assert secret_problem({"steps": [{"action": action}], "notPasswords": names}) is None


@for_each(
    ("spec", "says"),
    [
        ({"action": "kubectl patch secret a -p 'stringData: {token: eos}'"}, "Secrets cannot"),
        (
            {"action": "kubectl set env deploy/web 'token=-----BEGIN PRIVATE KEY----- MII'"},
            PRIVATE_KEY,
        ),
        ({"action": "kubectl cordon a", "description": "token=eos"}, "spec.description"),
    ],
)
def test_a_statement_admits_only_values_of_ordinary_fields(spec: dict[str, Any], says: str) -> None:
    assert says in secret_problem(spec | {"notPasswords": ["token", PRIVATE_KEY]})
