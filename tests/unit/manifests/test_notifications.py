"""The sample of notifications fits together: file, Secret and Deployment."""

from pathlib import PurePosixPath

from countersign.notifications.channels.webhook import signing_keys
from countersign.notifications.config import parse_config
from tests.support.objects.manifests import MANIFESTS, documents

SAMPLES = MANIFESTS / "samples"
DEPLOYMENT = MANIFESTS / "operator" / "deployment.yaml"
CONFIG, SECRET = documents(SAMPLES / "notifications.yaml")
[PATCH] = documents(SAMPLES / "notifications-patch.yaml")
[CONTAINER] = PATCH["spec"]["template"]["spec"]["containers"]


def mount(volume: str) -> PurePosixPath:
    """Where a volume is mounted."""
    [path] = [each["mountPath"] for each in CONTAINER["volumeMounts"] if each["name"] == volume]
    return PurePosixPath(path)


def test_the_sample_file_is_valid_and_its_secrets_match_the_secret() -> None:
    routing = parse_config(CONFIG["data"]["notifications.yaml"])
    references = [
        reference
        for channel in routing.channels.values()
        for reference in (channel.url, channel.signing_key)
        if reference is not None
    ]
    expected = {str(mount("notification-secrets") / name) for name in SECRET["stringData"]}
    assert {each.file for each in references} == expected
    assert signing_keys(SECRET["stringData"]["audit-key"])


def test_the_patch_mounts_both_where_the_operator_looks() -> None:
    [file] = CONFIG["data"]
    [variable] = CONTAINER["env"]
    assert variable == {
        "name": "COUNTERSIGN_NOTIFICATIONS",
        "value": str(mount("notifications") / file),
    }
    sources = {each["name"]: each for each in PATCH["spec"]["template"]["spec"]["volumes"]}
    assert sources["notifications"]["configMap"]["name"] == CONFIG["metadata"]["name"]
    assert sources["notification-secrets"]["secret"]["secretName"] == SECRET["metadata"]["name"]


def test_the_patch_is_for_the_operators_deployment() -> None:
    [deployment] = documents(DEPLOYMENT)
    for field in ("name", "namespace"):
        assert PATCH["metadata"][field] == deployment["metadata"][field]
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    assert CONTAINER["name"] == container["name"]
