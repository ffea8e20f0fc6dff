"""Rejections and failures are reported in one sentence, with the fix."""

from countersign.cli.plugin.exits import MEANINGS, Exit, exit_status
from countersign.client.errors import from_api_error, lacks_permission
from countersign.errors import ApiError
from tests.support.for_each import for_each

SERVER = "https://cluster.example.com"
POLICY = (
    'approvalrequests.countersign.dev "r" is forbidden: ValidatingAdmissionPolicy '
    "'countersign-signatures' with binding 'countersign-signatures' denied request: agent proposed "
    "this request and so cannot sign it. Somebody else has to."
)
RBAC = (
    'approvalrequests.countersign.dev is forbidden: User "eve" cannot {verb} resource '
    '"approvalrequests" in API group "countersign.dev" in the namespace "shop"'
)
NODES = (
    'clusterrolebindings.rbac.authorization.k8s.io "x" is forbidden: User "eve" cannot patch '
    'resource "clusterrolebindings" in API group "rbac.authorization.k8s.io" at the cluster scope'
)
CASES = {
    "refused connection": (
        ApiError("GET /x: connection refused"),
        Exit.UNREACHABLE,
        "The API server https://cluster.example.com cannot be reached (connection refused).",
    ),
    "a certificate of somebody else's": (
        ApiError(
            "GET /x: Cannot connect to host c:443 ssl:True [SSLCertVerificationError: (1, '[SSL: "
            "CERTIFICATE_VERIFY_FAILED] certificate verify failed: self-signed certificate in "
            "certificate chain (_ssl.c:1006)')]"
        ),
        Exit.UNREACHABLE,
        "is not trusted: self-signed certificate in certificate chain. Check the certificate-auth",
    ),
    "a certificate that kubectl does not trust": (
        ApiError("GET /x: tls: failed to verify certificate: x509: signed by unknown authority"),
        Exit.UNREACHABLE,
        "is not trusted: x509: signed by unknown authority. Check the certificate-authority",
    ),
    "a certificate for another name": (
        ApiError(
            "GET /x: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: Hostname mismatch, "
            "certificate is not valid for 'c'. (_ssl.c:1006)"
        ),
        Exit.UNREACHABLE,
        "is not trusted: Hostname mismatch, certificate is not valid for 'c'. Check",
    ),
    "expired credentials": (
        ApiError("Unauthorized", code=401),
        Exit.UNREACHABLE,
        "does not accept your credentials; they may have expired. Log in again",
    ),
    "something else that is missing": (
        ApiError('namespaces "x" not found', code=404),
        Exit.MISSING,
        'namespaces "x" not found. Check the name.',
    ),
    "not installed": (
        ApiError("the server could not find the requested resource", code=404),
        Exit.MISSING,
        "Countersign is not installed in this cluster",
    ),
    "not installed, older words": (
        ApiError("404 page not found\n", code=404),
        Exit.MISSING,
        "Countersign is not installed in this cluster",
    ),
    "no right to look": (
        ApiError(RBAC.format(verb="list"), code=403),
        Exit.REFUSED,
        "eve may not list approvalrequests in namespace shop. This requires a role such as",
    ),
    "no right to propose": (
        ApiError(RBAC.format(verb="create"), code=403),
        Exit.REFUSED,
        "This requires a role such as countersign-proposer.",
    ),
    "no right to something else": (
        ApiError(NODES, code=403),
        Exit.REFUSED,
        "eve may not patch clusterrolebindings. Ask an administrator for this permission.",
    ),
    "an account that the server was not opened to": (
        ApiError(
            'serviceaccounts "claude" is forbidden: User "server" cannot impersonate resource '
            '"serviceaccounts" in API group "" in the namespace "shop"',
            code=403,
        ),
        Exit.REFUSED,
        "server may not impersonate serviceaccounts in namespace shop. See docs/guides/agents.md for how",
    ),
    "a name that is taken": (
        ApiError('approvalrequests.countersign.dev "r" already exists', code=409),
        Exit.REFUSED,
        'approvalrequests.countersign.dev "r" already exists.',
    ),
    "a busy server": (ApiError("slow down", code=429), Exit.UNREACHABLE, "slow down. Try again."),
    "a broken server": (ApiError("oops", code=500), Exit.UNREACHABLE, "oops. Try again."),
}


@for_each(("error", "exit_", "says"), CASES.values())
def test_errors_of_the_api_server_are_explained_with_a_status(
    error: ApiError, exit_: Exit, says: str
) -> None:
    failure = from_api_error(error, SERVER)
    assert exit_status(failure) is exit_
    assert says in str(failure)
    assert str(failure).rstrip().endswith(".")


@for_each(
    ("text", "said"),
    [
        (POLICY, "agent proposed this request and so cannot sign it. Somebody else has to."),
        ('ApprovalRequest.countersign.dev "r" is invalid: spec.x: Too long', "spec.x: Too long."),
        ('x: strict decoding error: unknown field "spec.x"', 'unknown field "spec.x".'),
        ('approvalrequests "r" is forbidden: exceeded quota: q', "exceeded quota: q."),
    ],
)
def test_what_the_api_server_puts_before_a_message_is_left_out(text: str, said: str) -> None:
    for code in (403, 422):
        failure = from_api_error(ApiError(text, code=code), SERVER)
        assert (exit_status(failure), str(failure)) == (Exit.REFUSED, said)


@for_each(
    ("text", "lacks"),
    [
        (RBAC.format(verb="list"), True),
        (f"… denied request: This request is high risk. {RBAC.format(verb='approve')}.", True),
        (POLICY, False),
    ],
)
def test_only_some_rejections_are_about_permissions(text: str, lacks: bool) -> None:
    assert lacks_permission(ApiError(text, code=403)) is lacks


def test_every_status_has_its_meaning() -> None:
    assert set(MEANINGS) == set(Exit)
