"""Generates runbooks: a text as a user pastes it, and the script that it stands for.

No command races with a controller, so a script always stops at the same place.
"""

import json
import random
import shlex
from dataclasses import dataclass, replace
from typing import Literal, get_args

import yaml

from tests.support.objects.workloads import JsonObject, config_map, workload
from tests.twin.objects import manifest_of

Kind = Literal[
    "change", "check", "unsupported", "sleep", "read", "setting", "comment", "output", "blank"
]
"""Most important first. A `setting` is `set` or an assignment. An `unsupported` command can stop
the script, but the operator cannot evaluate it."""

CONTEXT = "agent"
_PROMPTS = ("$ ", "$ ", "$ ", "$ ", "% ", "ops@bastion:~$ ", "[ops@bastion ~]$ ", "root@ops:~# ")
_COMMENTS = (
    "# Don't skip this step",
    '# If it prints "error; ask && wait',
    "  # Costs $5 (see `runbook.md`)",
    "# kubectl delete deployment web",
    "#kubectl scale deployment/web --replicas=7",
    "# kubectl delete service web && kubectl delete cm settings",
    "# A backslash does not continue a comment \\",
)
_OUTPUTS = (
    "deployment.apps/web scaled",
    'configmap "old" deleted',
    "NAME   READY   UP-TO-DATE   AGE\nweb    1/1     1            3d",
    'Waiting for deployment "web" rollout to finish: 0 of 1 updated replicas are available...',
    "Warning: the server doesn't have a cache; retrying (1/3)",
    'level=info msg="cut off',
    "Annotations:  <none>",
)


@dataclass(frozen=True)
class Line:
    """`kinds` has an entry for each command on the line, or part of one.

    `continues` is true after a backslash and in a here-document, including its last line.
    """

    text: str
    kinds: tuple[Kind, ...]
    continues: bool = False

    @property
    def kind(self) -> Kind:
        return min(self.kinds, key=get_args(Kind).index)


@dataclass(frozen=True)
class Runbook:
    """`lines` match `text.splitlines()`. `doubts` are known reasons to reject the text."""

    seed: int
    text: str
    script: str
    files: dict[str, str]
    lines: tuple[Line, ...]
    doubts: tuple[str, ...]


def runbook_of(seed: int, namespace: str = "shop") -> Runbook:
    """The runbook of a seed, for a namespace that has the `starting_objects`."""
    return _Generator(seed, namespace).runbook()


def starting_objects() -> list[JsonObject]:
    """`web` is healthy. `green` never starts, and the Service selects it. `held` has a finalizer."""
    web, green = workload("Deployment", "web"), workload("Deployment", "green")
    web["spec"]["template"]["spec"]["containers"][0]["ports"] = [{"containerPort": 80}]
    green["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "missing"}
    service, held = manifest_of("service/web"), config_map("held")
    service["spec"]["selector"] = {"app": "green"}
    held["metadata"]["finalizers"] = ["example.com/backup"]
    return [web, green, service, held, *map(config_map, ("settings", "old", "stale", "retired"))]


@dataclass(frozen=True)
class _Command:
    """`then` fixes the separator after it. A `lookup` is a check only if a change follows."""

    kind: Kind
    text: str
    document: str = ""
    then: str = ""
    lookup: bool = False


def _yaml(*objects) -> str:
    return yaml.safe_dump_all(json.loads(json.dumps(objects)))


def _ending_on_any_failure(and_list: str) -> str:
    """A difference on purpose: `bash -e` continues unless the last command of the list fails."""
    return f"{{ {and_list}\n}} || exit"


def _counted_as_successful(read: str) -> str:
    """A difference on purpose: a read that is left out cannot fail."""
    return f"{{ {read} || true; }}"


def _script_of(commands: list[_Command]) -> str:
    script, statement, is_list = "", "", False
    for command in commands:
        text = command.text + command.document
        statement += _counted_as_successful(text) if command.kind == "read" else text
        if "&&" in command.then:
            statement, is_list = statement + command.then, True
            continue
        script += (_ending_on_any_failure(statement) if is_list else statement) + command.then
        statement, is_list = "", False
    return script


class _Generator:
    def __init__(self, seed, namespace):
        self._seed, self._namespace = seed, namespace
        self._random = random.Random(seed)
        self._files, self._variables, self._doubts = {}, {}, []
        self._options = self._pick(*[""] * 5, "set -e", "set -eux", *["set -euo pipefail"] * 2)
        self._has_variables = self._chance(0.25)
        self._place = self._pick("", "", "", "-n ", "--namespace=", "--context ", "--context=")

    def _pick(self, *choices):
        return self._random.choice(choices)

    def _chance(self, probability):
        return self._random.random() < probability

    def runbook(self) -> Runbook:
        if self._chance(0.04):
            commands, lines = self._behind_hashes()
        else:
            commands = self._separated(self._commands())
            lines = self._pasted(commands, self._pick(*_PROMPTS) if self._chance(0.3) else "")
        ending = "\r\n" if self._chance(0.12) else "\n"
        text = ending.join(line.text for line in lines)
        text += self._pick("", ending) if lines[-1].text else ending
        script = _script_of(commands)
        return Runbook(self._seed, text, script, self._files, tuple(lines), tuple(self._doubts))

    def _behind_hashes(self):
        """Root's prompt and a runbook that is commented out look the same."""
        texts = ["kubectl scale deploy/web --replicas=2", "kubectl delete cm old"]
        texts = self._random.sample(texts, self._pick(1, 2, 2, 2))
        if len(texts) > 1 and self._chance(0.5):
            self._doubts.append("everything is commented out")
            return [], [Line(f"# {text}", ("comment",)) for text in texts]
        self._doubts.append("root's prompt")
        commands = [_Command("change", text, then="\n") for text in texts]
        return commands, [Line(f"# {text}", ("change",)) for text in texts]

    def _commands(self) -> list[_Command]:
        changes = [self._scale, self._metadata, self._template, self._selector, self._patch]
        changes += [self._delete, self._delete_if_present, self._delete_file, self._finalize]
        changes += [self._apply, self._here_document, self._create, self._expose]
        chosen = self._random.sample(changes, self._pick(1, 2, 2, 3, 3))
        if self._chance(0.04):
            chosen.append(self._dependent_objects)
        commands = [*change() for change in chosen]
        others = [self._passing_check, self._passing_check, self._read, self._read, self._aside]
        extras = self._random.choices([*others, self._aside], k=self._pick(0, 1, 2, 3, 4))
        for probability, extra in (
            (0.3, self._failing_check),
            (0.1, self._sleep),
            (0.3, self._test),
            (0.1, self._test),
        ):
            if self._chance(probability):
                extras.append(extra)
        for extra in extras:
            commands.insert(self._random.randrange(len(commands) + self._pick(0, 1)), extra())
        if self._chance(0.1):
            place = self._pick(*(i for i, c in enumerate(commands) if c.kind == "change"))
            commands[place:place] = self._doubtful()
        if self._chance(0.15):
            commands.append(
                self._kubectl("read", f"get pods | grep {self._pick('web', 'Evicted')}")
            )
        settings = filter(None, (self._options, *self._variables.values()))
        return [*(_Command("setting", text) for text in settings), *commands]

    # --- The form of the text -----------------------------------------------------------------

    def _separated(self, commands: list[_Command]) -> list[_Command]:
        last_change = max(i for i, command in enumerate(commands) if command.kind == "change")
        commands = [
            replace(command, kind="read") if command.lookup and index > last_change else command
            for index, command in enumerate(commands)
        ]
        return [
            replace(command, then=command.then or self._separator(command, following))
            for command, following in zip(
                commands, [*commands[1:], _Command("blank", "")], strict=True
            )
        ]

    def _separator(self, command: _Command, following: _Command) -> str:
        if command.document or {command.kind, following.kind} & {"comment", "blank"}:
            return "\n"
        separators = [*["\n"] * 6, "  # it's safe; really\n", "; ", ";\n"]
        # `_doubtful` has the lists with reads and with `||`.
        is_plain = command.kind != "read" or command.text.startswith("echo")
        if is_plain and "||" not in command.text + following.text:
            separators += [" && ", " && ", " &&\n  ", " && \\\n  "]
        return self._pick(*separators)

    def _pasted(self, commands: list[_Command], prompt: str) -> list[Line]:
        lines: list[Line] = []
        start = Line(prompt, ())
        for command in commands:
            if command.kind in ("comment", "blank"):
                lines.append(Line(command.text, (command.kind,)))
                continue
            end, line_break, indent = command.then.partition("\n")
            first, *rest = (command.text + command.document + end).split("\n")
            lines.append(Line(start.text + first, (*start.kinds, command.kind), start.continues))
            lines += (Line(text, (command.kind,), continues=True) for text in rest)
            if not line_break:
                start = lines.pop()
                continue
            start = Line(indent or prompt, (), continues=end.endswith("\\"))
            if prompt and not indent and command.kind != "setting" and self._chance(0.6):
                lines += (Line(text, ("output",)) for text in self._pick(*_OUTPUTS).split("\n"))
        return lines

    def _value(self, name: str, value) -> str:
        """The value, or a variable that the text assigns it to."""
        if not self._has_variables:
            return str(value)
        literal = self._pick(value, f'"{value}"', f"'{value}'")
        self._variables.setdefault(name, f"{self._pick('', '', 'export ')}{name}={literal}")
        return self._pick(f"${name}", f"${{{name}}}", f'"${name}"')

    def _kubectl(self, kind: Kind, arguments: str, **fields) -> _Command:
        words = ["kubectl", arguments]
        if self._place:
            value = CONTEXT if "context" in self._place else self._value("NS", self._namespace)
            is_simple = not set(arguments) & set("|<>") and " -- " not in arguments
            words.insert(self._pick(1, 2) if is_simple else 1, self._place + value)
        text = " ".join(words)
        if self._chance(0.15):
            text = text.replace(" --", " \\\n    --")
        return _Command(kind, text, **fields)

    def _change(self, *choices: str) -> _Command:
        return self._kubectl("change", self._pick(*choices))

    def _web(self) -> str:
        return self._pick("deployment/", "deploy/", "deployment ") + self._value("APP", "web")

    def _sometimes(self, *checks: str) -> list[_Command]:
        """A check that depends on the change before it."""
        check = self._pick(*checks)
        if self._chance(0.6):
            return []
        return [self._kubectl("check", check, lookup=check.startswith("get"))]

    # --- Changes ------------------------------------------------------------------------------

    def _scale(self):
        count = self._pick(0, 2, 2, 3)
        scale = self._change(f"scale {self._web()} --replicas={self._value('REPLICAS', count)}")
        ready = f"wait --for=jsonpath='{{.status.readyReplicas}}'={count} deploy/web --timeout=60s"
        return [scale, *self._sometimes(ready if count else "rollout status deploy/web")]

    def _metadata(self):
        target = self._pick(self._web(), "cm/settings", "service web")
        note = self._pick("'a; b && c'", '"it\'s #1"', "'$APP | x'", "a#b", r"a\;b", r'"\$5"')
        label = f"label {target} tier=front --overwrite"
        return [self._change(label, f"{label} 2>&1", *[f"annotate {target} note={note}"] * 2)]

    def _template(self):
        image = f"set image {self._web()} main=example/web:{self._value('TAG', 2)}"
        change = self._change(image, f"set env {self._web()} MODE=safe GREETING='hello there'")
        return [change, *self._sometimes("rollout status deploy/web --timeout=60s")]

    def _selector(self):
        return [self._change(f"set selector service web app={self._value('APP', 'web')}")]

    def _patch(self):
        body = shlex.quote(json.dumps({"data": {"pool": "9"}}))
        escaped = r'"{\"data\":{\"pool\":\"8\"}}"'
        return [self._change(f"patch cm settings --type=merge -p {self._pick(body, escaped)}")]

    def _delete(self):
        checks = self._sometimes("wait --for=delete cm/old --timeout=30s", "get cm old")
        return [self._change("delete configmap old", "delete cm/old --ignore-not-found"), *checks]

    def _delete_if_present(self):
        name, quiet = self._pick("stale", "stale", "missing"), self._pick(" 2>/dev/null", "")
        return [self._change(f"delete configmap {name}{quiet} || true")]

    def _delete_file(self):
        self._files["retired.yaml"] = _yaml(config_map("retired"))
        return [self._change("delete -f retired.yaml")]

    def _finalize(self):
        return [
            self._change("delete configmap held --wait=false"),
            *self._sometimes("get cm held", "wait --for=delete cm/held --timeout=1s"),
            self._change(
                """patch cm held --type=merge -p '{"metadata":{"finalizers":null}}'""",
                """patch cm held --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'""",
            ),
            *self._sometimes("wait --for=delete cm/held --timeout=30s"),
        ]

    def _apply(self):
        objects = [config_map("limits", rate="5"), config_map("flags", beta="enabled")]
        self._files["limits.yaml"] = _yaml(*objects[: self._pick(1, 2)])
        piped = _Command("change", f"cat limits.yaml | {self._change('apply -f -').text}")
        apply = self._pick(piped, self._change("apply -f limits.yaml"))
        return [apply, *self._sometimes("get cm limits", "get cm flags")]

    def _applied(self, manifest: str, delimiter: str) -> _Command:
        apply = self._change("apply -f -").text
        text = self._pick(f"{apply} <<{delimiter}", f"cat <<{delimiter} | {apply}")
        return _Command("change", text, document=f"\n{manifest}EOF")

    def _here_document(self):
        delimiter = self._pick("EOF", "EOF", "'EOF'", '"EOF"')
        name = self._value("APP", "web") if delimiter == "EOF" else "$APP `date`"
        script = ["# it's data", "$ kubectl delete cm settings", "", f"echo {name}; true && true"]
        manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: hooks\ndata:\n  run: |\n"
        manifest += "".join(f"    {line}\n" for line in script if self._chance(0.6))
        manifest += "    exit\n"
        if self._chance(0.6):
            manifest += "---\n" + _yaml(
                self._pick(config_map("more"), workload("Deployment", "api"))
            )
        return [self._applied(manifest, delimiter)]

    def _dependent_objects(self):
        """The pods of the first object cannot start until the second one exists."""
        front = workload("Deployment", "front")
        selector = {"matchLabels": {"app": "cache"}}
        term = {"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"}
        affinity = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        front["spec"]["template"]["spec"]["affinity"] = affinity
        return [self._applied(_yaml(front, workload("Deployment", "cache")), "'EOF'")]

    def _create(self):
        create = "create configmap backup --from-literal=a=1 --from-literal='b=two words'"
        checks = self._sometimes("wait --for=create cm/backup --timeout=30s", "get cm backup")
        return [self._change(create), *checks]

    def _expose(self):
        expose = self._change(f"expose {self._web()} --name=public{self._pick('', ' --port=81')}")
        if self._chance(0.7):
            return [expose]
        self._doubts.append("expose after a step on its source")
        path = "/spec/template/spec/containers/0/ports/0/containerPort"
        port = json.dumps([{"op": "replace", "path": path, "value": 8080}])
        patch = f"patch deploy/web --type=json -p '{port}'"
        return [self._change(patch, "label deploy/web exposed=public"), expose]

    # --- Other lines --------------------------------------------------------------------------

    def _passing_check(self):
        check = self._pick(
            f"get {self._web()}",
            "get cm/settings service/web -o name",
            "get configmap settings >/dev/null 2>&1",
            f"rollout status {self._web()} --timeout=60s",
            f"wait --for=condition=Available {self._web()} --timeout=60s",
            "wait --for=condition=Available=false deploy/green",
            "wait --for=create cm/settings --timeout=30s",
            "wait --for=delete cm/missing --timeout=30s",
            "wait --for=jsonpath='{.status.unavailableReplicas}'=1 deploy/green",
        )
        return self._kubectl("check", check, lookup=check.startswith("get"))

    def _failing_check(self):
        check = self._pick(
            "get configmap missing",
            "get cm settings missing -o name 2>&1",
            "rollout status deploy/green --timeout=1s",
            "rollout status deployment green --timeout=2s",
            "wait --for=condition=Available deploy/green --timeout=1s",
            "wait --for=condition=Ready pod -l app=green --timeout=1s",
            "wait --for=create cm/missing --timeout=1s",
            "wait --for=delete cm/settings --timeout=1s",
            "wait --for=jsonpath='{.status.readyReplicas}'=1 deploy/green --timeout=1s",
        )
        return self._kubectl("check", check, lookup=check.startswith("get"))

    def _test(self):
        """kwok ends the containers of these images with the exit codes 0 and 22."""
        image = self._pick("passes", "passes", "fails")
        flags = [
            self._pick("-i", "-it", "--attach", "--stdin --quiet"),
            self._pick("--restart=Never", "--restart Never"),
            self._pick(f"--image=example/{image}", f"--image example/{image}"),
            "--rm",
        ]
        self._random.shuffle(flags)
        command = self._pick("curl -fsS http://web/health", "sh -c 'curl -s web | grep -q ok'")
        extra = self._pick("", "", " --command", " --env=MODE=check -l role=test")
        return self._change(f"run smoke {' '.join(flags)}{extra} -- {command}")

    def _sleep(self):
        return _Command("sleep", self._pick("sleep 1", "sleep 1s"))

    def _read(self):
        if self._chance(0.25):
            return _Command("read", self._pick('echo "Next; don\'t stop"', "echo kubectl delete"))
        if self._chance(0.15):  # Only pipefail lets the failure through the filter.
            kind: Kind = "check" if "pipefail" in self._options else "read"
            name = self._pick("settings", "missing")
            return self._kubectl(kind, f"get cm {name} -o yaml | tail -n 3", lookup=True)
        read = self._pick(
            "get pods -l app=web -o wide",
            "get deployments 2>&1",
            "get events | head -5",
            "get pods --no-headers 2>/dev/null | wc -l",
            "get pods | grep Evicted || true",
            "get configmap missing || true",
            "get configmap missing --ignore-not-found",
            "logs deploy/missing --tail=5",
        )
        return self._kubectl("read", read)

    def _aside(self):
        return self._pick(_Command("blank", ""), *[_Command("comment", self._pick(*_COMMENTS))] * 2)

    def _doubtful(self) -> list[_Command]:
        """Commands to put right before a change."""
        data = "wait --for=jsonpath='{.data.colour}'=blue cm/settings --timeout=1s"
        loop = "for key in a b; do kubectl label cm settings $key=1; done"
        choices = {
            "grep before a change": [self._kubectl("unsupported", "get pods | grep Evicted")],
            "a read before &&": [self._kubectl("unsupported", "logs deploy/missing", then=" && ")],
            "jsonpath outside the status": [self._kubectl("unsupported", data)],
            "a change that fails": [
                self._change("delete cm missing", "create cm settings", "label deploy/web app=x")
            ],
            "|| true hides another error": [self._change("label deploy/web app=x || true")],
            "|| true after a list": [
                self._kubectl("check", "get cm missing", then=" && "),
                self._change("delete cm stale || true"),
            ],
            "a loop": [_Command("change", loop)],
            "command substitution": [self._change("label cm settings by=$(echo ops)")],
            "set +e": [
                _Command("setting", "set +e", then="\n"),
                self._kubectl("read", "get cm missing"),
            ],
        }
        doubt = self._pick(*choices, "grep before a change", "a change that fails")
        self._doubts.append(doubt)
        return choices[doubt]
