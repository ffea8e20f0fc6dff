"""Commands: which are understood, and why the others are not."""

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection, RejectionClass
from countersign.parsing.render import render
from tests.support.for_each import for_each
from tests.support.objects.refused_commands import REFUSED

RESTART = "kubectl rollout restart deployment/web"


@for_each(
    ("text", "command"),
    [
        ("kubectl rollout restart deploy/web", RESTART),
        ("kubectl rollout restart deploy web", RESTART),
        ("kubectl rollout restart deployments.v1.apps/web", RESTART),
        ("Kubectl Rollout Restart Deployment web", RESTART),
        ("oc rollout restart deployment.apps web", RESTART),
        ("k rollout restart deploy/web", RESTART),
        ("kubectl.exe rollout restart deploy/web", RESTART),
        ("/usr/local/bin/kubectl rollout restart deploy/web", RESTART),
        (r"C:\tools\kubectl.exe rollout restart deploy/web", RESTART),
        ("sudo kubectl rollout restart deploy/web", RESTART),
        ("kubectl rollout restart -- deploy/web", RESTART),
        ("kubectl -n shop rollout restart deploy/web", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/web -nshop", RESTART + " --namespace=shop"),
        ("kubectl rollout -n=shop restart deploy/web", RESTART + " --namespace=shop"),
        ("kubectl --namespace shop rollout restart deploy/web", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/web -n shop -n shop", RESTART + " --namespace=shop"),
        ("kubectl rollout restart 'deploy'/\"web\" -n sh\\op", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/$'web'", RESTART),
        ("kubectl rollout restart \\\n  deploy/web \\\n  -n shop", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/web –namespace=shop", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/web –n shop", RESTART + " --namespace=shop"),
        ("kubectl rollout restart deploy/web –n=shop", RESTART + " --namespace=shop"),
        ("kubectl scale sts db —replicas 2", "kubectl scale statefulset/db --replicas=2"),
        ("kubectl scale --replicas=0 rs/old", "kubectl scale replicaset/old --replicas=0"),
        (
            "kubectl scale deploy web --current-replicas 2 --replicas=3",
            "kubectl scale deployment/web --replicas=3 --current-replicas=2",
        ),
        ("kubectl rollout restart ds/agent", "kubectl rollout restart daemonset/agent"),
        ("kubectl rollout restart deploy/web # it leaks; see the graph", RESTART),
        ("kubectl rollout restart deploy/web\n\n# done\n", RESTART),
        ("minikube kubectl -- rollout restart deploy/web", RESTART),
        ("sudo k3s kubectl rollout restart deploy/web", RESTART),
        ("microk8s kubectl rollout restart deploy/web", RESTART),
        ("tools/kubectl rollout restart deploy/web", RESTART),
        ("rollout restart deploy/web", RESTART),
        ("scale sts db --replicas=2", "kubectl scale statefulset/db --replicas=2"),
        ("`drain worker-1 --force`", "kubectl drain worker-1 --force"),
        ("KUBECTL ROLLOUT RESTART DEPLOY web", RESTART),
        ("kubectl rollout restart Deployment.v1.apps/web", RESTART),
    ],
)
def test_commands_are_parsed_in_all_common_spellings(text, command):
    outcome = parse(text)
    assert not isinstance(outcome, Rejection), outcome
    assert render(outcome) == command


@for_each(
    "flag",
    ["-o name", "-oyaml", "--output=json", "-v=6", "--v 4", "--request-timeout=5s", "--timeout=1m"],
)
def test_flags_for_output_and_timeouts_are_ignored(flag):
    assert parse(f"{RESTART} {flag}") == parse(RESTART)


@for_each(("text", "rejected", "hint"), REFUSED)
def test_rejected_commands_have_a_hint(text, rejected, hint):
    outcome = parse(text)
    assert isinstance(outcome, Rejection)
    assert (outcome.rejected, hint in outcome.message) == (RejectionClass(rejected), True), outcome


@for_each(
    ("text", "rejected"),
    [
        (RESTART + "; ls", "compound"),
        (RESTART + " && ls", "compound"),
        (RESTART + " || true", "compound"),
        (RESTART + " | tee log", "compound"),
        (RESTART + " > log", "compound"),
        (RESTART + " &", "compound"),
        (RESTART + "\nkubectl delete ns shop", "compound"),
        (RESTART + "\nls", "compound"),
        ("(" + RESTART + ")", "ambiguous"),
        ("kubectl rollout restart deploy/$(hostname)", "compound"),
        ("kubectl rollout restart `kubectl get deploy -o name`", "compound"),
        ('kubectl rollout restart "deploy/$(hostname)"', "compound"),
        ("kubectl rollout restart deploy/$NAME", "malformed"),
        ('kubectl rollout restart "deploy/${NAME}"', "malformed"),
        ("kubectl rollout restart deploy/<name>", "malformed"),
        ("kubectl rollout restart deploy/{{ name }}", "malformed"),
        ("kubectl rollout restart deploy/web{1,2}", "malformed"),
        ("kubectl rollout restart 'deploy/web", "malformed"),
        ('kubectl rollout restart "deploy/web', "malformed"),
        ("kubectl rollout restart “deploy/web”", "malformed"),
        ("kubectl rollout restart deploy/web \\", "malformed"),
        ("kubectl rollout restart deploy/$'web\\x41'", "malformed"),
        ("kubectl exec web-0 -- echo $'\\e[2J'", "malformed"),
        ("kubectl annotate pod web-0 a=$'b\\ac'", "malformed"),
        ("kubectl rollout restart 'deploy/web; ls'", "malformed"),
        ("kubectl rollout restart deploy/web -n '$(id)'", "malformed"),
    ],
)
def test_shell_syntax_outside_of_quotes_is_rejected(text, rejected):
    outcome = parse(text)
    assert isinstance(outcome, Rejection)
    assert outcome.rejected is RejectionClass(rejected), outcome


@for_each(
    ("longest", "more"),
    [
        (RESTART.ljust(4096), " "),
        ("kubectl rollout restart deployment/" + "a" * 253, "a"),
        ("kubectl cordon " + " ".join(map(str, range(16))), " 16"),
        ("kubectl delete pods -l " + ",".join(["a" * 40] * 25), "a"),
        ("kubectl delete pod web -n " + "a" * 63, "a"),
    ],
)
def test_a_text_can_be_as_long_as_its_limit(longest, more):
    assert isinstance(parse(longest), Operation)
    assert isinstance(parse(longest + more), Rejection)
