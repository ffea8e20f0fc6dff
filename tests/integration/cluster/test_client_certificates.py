"""A credential plugin's client certificates expire, and the API server then rejects them."""

import json
import sys
from datetime import UTC, datetime, timedelta

import aiohttp
import pytest
import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from kopf._cogs.clients.auth import APIContext

from countersign.cluster.connection import Call
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError
from countersign.runtime.kopf_runtime import log_in
from devcluster import Options, start

KEY = ec.generate_private_key(ec.SECP256R1())
REVIEWS = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
REVIEW = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}


def certificate(user: str, until: datetime) -> str:
    issuer, subject = (x509.Name.from_rfc4514_string(f"CN={name}") for name in ("ca", user))
    since = datetime.now(UTC) - timedelta(hours=1)
    builder = x509.CertificateBuilder(
        issuer, subject, KEY.public_key(), x509.random_serial_number(), since, until
    ).add_extension(x509.BasicConstraints(user == "ca", None), critical=True)
    return builder.sign(KEY, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    authority = tmp_path_factory.mktemp("authority") / "ca.crt"
    authority.write_text(certificate("ca", datetime.now(UTC) + timedelta(hours=1)))
    flags = (f"--client-ca-file={authority}",)
    with start(Options(controllers=False, install=False, apiserver_flags=flags)) as cluster:
        yield yaml.safe_load(cluster.kubeconfig.read_text())["clusters"][0]


@pytest.fixture
def issue(server, tmp_path, monkeypatch):
    """Sets the certificate that the plugin returns when it is next run."""
    answer = tmp_path / "credential.json"
    plugin = {"command": sys.executable, "args": ["-Sc", f"print(open({str(answer)!r}).read())"]}
    config = {
        "clusters": [server],
        "users": [{"name": "u", "user": {"exec": plugin}}],
        "contexts": [{"name": "c", "context": {"cluster": server["name"], "user": "u"}}],
        "current-context": "c",
    }
    (tmp_path / "config").write_text(json.dumps(config))
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "config"))
    encoding = (serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8)
    key = KEY.private_bytes(*encoding, serialization.NoEncryption()).decode()

    def write(user: str, seconds: int) -> None:
        until = datetime.now(UTC) + timedelta(seconds=seconds)
        status = {"clientCertificateData": certificate(user, until), "clientKeyData": key}
        answer.write_text(json.dumps({"status": status | {"expirationTimestamp": str(until)}}))

    return write


async def user_of(connection: HttpsConnection) -> str:
    return (await connection.request(Call("POST", REVIEWS, REVIEW)))["status"]["userInfo"][
        "username"
    ]


async def ask_until_rejected(connection: HttpsConnection) -> None:
    while True:
        assert await user_of(connection) == "old"


async def test_a_connection_pool_outlives_its_first_certificate(issue):
    issue("old", 2)
    connection = HttpsConnection((await load_context()).configuration, timeout=30)
    try:
        with pytest.raises(ApiError, match="rejected the credentials"):  # Callers retry this.
            await ask_until_rejected(connection)
        issue("new", 3600)
        assert await user_of(connection) == "new"
    finally:
        await connection.close()


async def test_kopf_uses_the_new_certificate(issue):
    issue("old", -60)
    context = APIContext(await log_in())
    try:
        with pytest.raises(aiohttp.ClientConnectionError, match="401"):
            await context.session.post(context.server + REVIEWS, json=REVIEW)
        issue("new", 3600)
        async with context.session.post(context.server + REVIEWS, json=REVIEW) as answer:
            assert (await answer.json())["status"]["userInfo"]["username"] == "new"
    finally:
        await context.close()


async def test_a_certificate_that_the_web_ui_has_removed_does_not_return(issue):
    issue("old", -60)
    configuration = (await load_context()).configuration
    configuration.cert_file = configuration.key_file = None
    connection = HttpsConnection(configuration, timeout=30)
    issue("new", 3600)
    try:
        with pytest.raises(ApiError, match="system:anonymous"):
            await user_of(connection)
    finally:
        await connection.close()
