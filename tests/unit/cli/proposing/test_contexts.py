"""A command with `--context` is proposed only in the cluster of that context."""

import json
from functools import partial
from types import SimpleNamespace

import pytest

from countersign.cli.plugin.inputs.action_source import ActionSource, context_for, outline_of
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.proposing.contexts import check_contexts
from countersign.cluster.transport.kubeconfig import read_context

DELETE = "kubectl delete cm a"
CONTEXTS = {"here": ("one", "shop"), "pay": ("one", "pay"), "there": ("two", "shop")}


@pytest.fixture
def client(tmp_path):
    config = {
        "clusters": [{"name": n, "cluster": {"server": f"https://{n}"}} for n in ("one", "two")],
        "users": [{"name": "me", "user": {"token": "t"}}],
        "contexts": [
            {"name": name, "context": {"cluster": cluster, "user": "me", "namespace": namespace}}
            for name, (cluster, namespace) in CONTEXTS.items()
        ],
    }
    (path := tmp_path / "config").write_text(json.dumps(config))
    connection = SimpleNamespace(server="https://one")
    return Client(connection, "shop", read_context=partial(read_context, str(path)))


def proposed(text):
    return ActionSource().read(outline_of([text]), {}, None, ClusterOptions())


def context_of(text, option=None):
    return context_for([text], ClusterOptions(context=option))


def test_the_context_of_all_commands_is_the_default_for_the_request():
    text = f"{DELETE} --context there; sleep 1"
    assert (context_of(text), context_of(text, "here")) == ("there", "here")
    assert context_of(f"{text}; {DELETE}") is None
    assert context_of("kubectl exec a -- tool --context there") is None


def test_the_flag_is_removed_if_it_names_the_same_cluster(client):
    request = proposed(f"{DELETE} --context=here\n{DELETE} --context 'pay' -n pay")
    check_contexts(request.commands, client)
    assert request.body["spec"]["steps"] == [{"action": DELETE}, {"action": f"{DELETE} -n pay"}]


@pytest.mark.parametrize(
    ("name", "message"),
    [("there", "not the cluster"), ("pay", "another default namespace"), ("typo", "typo")],
)
@pytest.mark.parametrize("command", [DELETE, "kubectl get cm b"])
def test_any_other_context_is_rejected(client, command, name, message):
    with pytest.raises(ClientError, match=f"^Line 1: .*{message}"):
        check_contexts(proposed(f"{command} --context {name}\n{DELETE}").commands, client)


def test_a_server_that_acts_for_users_knows_no_contexts(client):
    commands = proposed(f"{DELETE} --context here").commands
    with pytest.raises(ClientError, match="cannot be checked"):
        check_contexts(commands, Client(client.connection, "shop"))
