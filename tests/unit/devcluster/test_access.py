"""The users, their tokens and their contexts."""

import base64
import csv
import io
import stat
from pathlib import Path

import pytest
import yaml

from devcluster.argocd.server import remove_credentials
from devcluster.credentials.keys import signing_key
from devcluster.credentials.kubeconfig import impersonating, own_cluster, render, write_private
from devcluster.credentials.users import PEOPLE, User, new_tokens, token_file
from devcluster.errors import UnsupportedError
from devcluster.kind import configuration, container_engine, node_image
from tests.support.objects.manifests import documents


def test_the_token_file_holds_each_user_with_all_groups() -> None:
    people = (User("alice", ("sre",)), User("zoe", ("sre", "owners")))
    text = token_file(people, {"alice": "one", "zoe": "two"})
    assert list(csv.reader(io.StringIO(text))) == [
        ["one", "alice", "alice", "sre"],
        ["two", "zoe", "zoe", "sre,owners"],
    ]


def test_tokens_differ_between_users_and_between_starts() -> None:
    tokens = [*new_tokens(PEOPLE).values(), *new_tokens(PEOPLE).values()]
    assert len(set(tokens)) == 2 * len(PEOPLE)


def test_a_kubeconfig_has_a_context_for_each_user_and_trusts_only_the_server() -> None:
    cluster = own_cluster("https://127.0.0.1:18000", b"a certificate")
    users = {"admin": {"token": "t1"}, "alice": {"token": "t2"}}
    config = yaml.safe_load(render(cluster, users, current="admin", namespace="shop"))
    assert config["current-context"] == "admin"
    assert {entry["name"]: entry["context"] for entry in config["contexts"]} == {
        name: {"cluster": "countersign", "user": name, "namespace": "shop"} for name in users
    }
    assert {entry["name"]: entry["user"] for entry in config["users"]} == users
    (stanza,) = (entry["cluster"] for entry in config["clusters"])
    assert base64.b64decode(stanza["certificate-authority-data"]) == b"a certificate"
    assert "insecure-skip-tls-verify" not in stanza


def test_on_a_borrowed_cluster_users_are_impersonated() -> None:
    stanza = impersonating({"token": "mine"}, User("alice", ("sre",)))
    assert stanza == {"token": "mine", "as": "alice", "as-groups": ["sre"]}


def test_files_with_credentials_are_for_their_owner_only(tmp_path: Path) -> None:
    path = write_private(tmp_path / "kubeconfig", "secret")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert write_private(path, "new secret").read_text() == "new secret"
    assert list(tmp_path.iterdir()) == [path]


def test_a_signing_key_is_an_ec_private_key_on_p256_and_new_each_time() -> None:
    first, *body, last = signing_key().splitlines()
    assert (first, last) == ("-----BEGIN EC PRIVATE KEY-----", "-----END EC PRIVATE KEY-----")
    der = base64.b64decode("".join(body))
    assert der[:2] == bytes((0x30, len(der) - 2))
    assert der[2:7] == bytes.fromhex("0201010420")
    assert der[39:] == bytes.fromhex("a00a06082a8648ce3d030107")
    assert signing_key() != signing_key()


def test_every_group_of_the_users_but_the_masters_is_bound_in_the_manifest() -> None:
    objects = documents(Path(__file__).parents[3] / "devcluster" / "users.yaml")
    bindings = [each for each in objects if each and "roleRef" in each]
    bound = {subject["name"] for binding in bindings for subject in binding["subjects"]}
    assert bound == {*user.groups for user in PEOPLE} - {"system:masters"}


def test_the_environment_chooses_the_version_of_a_kind_cluster() -> None:
    assert node_image({}).startswith("kindest/node:v1.37.")
    assert node_image({"COUNTERSIGN_KUBERNETES": "1.36"}).startswith("kindest/node:v1.36.")
    with pytest.raises(UnsupportedError, match=r"'1\.31'; with kind it can be 1\.37"):
        node_image({"COUNTERSIGN_KUBERNETES": "1.31"})


def test_the_api_server_of_a_kind_cluster_knows_the_tokens_of_the_users() -> None:
    settings = yaml.safe_load(configuration(Path("/state/tokens.csv")))
    [mount] = settings["nodes"][0]["extraMounts"]
    server = yaml.safe_load(settings["kubeadmConfigPatches"][0])["apiServer"]
    [volume] = server["extraVolumes"]
    assert mount["hostPath"] == "/state/tokens.csv"
    assert mount["containerPath"] == volume["hostPath"]
    assert volume["mountPath"] == server["extraArgs"]["token-auth-file"]


def test_only_kubeconfigs_of_the_cluster_that_ends_are_removed(tmp_path: Path) -> None:
    ours, other, named = (tmp_path / name for name in ("241300249", "7", "12-notes"))
    ours.write_text("clusters:\n- cluster:\n    server: https://127.0.0.1:27433\n")
    other.write_text("clusters:\n- cluster:\n    server: https://127.0.0.1:274331\n")
    named.write_text(ours.read_text())
    remove_credentials("https://127.0.0.1:27433", tmp_path)
    remove_credentials("https://127.0.0.1:27433", tmp_path / "absent")
    assert sorted(tmp_path.iterdir()) == sorted([named, other])


def test_the_container_engine_is_the_one_that_kind_chooses(tmp_path) -> None:
    environ = {"PATH": str(tmp_path)}
    for preferred in ("podman", "finch", "nerdctl", "docker"):
        (tmp_path / preferred).touch(mode=0o755)
        assert container_engine(environ) == preferred
    assert container_engine(environ | {"KIND_EXPERIMENTAL_PROVIDER": "podman"}) == "podman"
