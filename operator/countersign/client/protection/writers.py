"""Who can write in a protected namespace without an approval.

This mirrors the admission policy ``countersign-protection``. An end-to-end test compares the two.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum

from countersign.client.errors import ClientError
from countersign.client.granted import ACCOUNT, GROUP, USER, Subject
from countersign.cluster.interface import ServiceAccount

_PROVIDER_USERS = (
    "aksService",
    "hcpService",
    "acsService",
    "k3s-cloud-controller-manager",
    "rke2-cloud-controller-manager",
)
_PROVIDER_PREFIX = "eks:"
_NOT_KUBERNETES = ("system:admin", "system:anonymous")
_OPENSHIFT, _RANCHER = "openshift-infra", "cattle-system/cattle"
"""Their controllers use tokens that are not bound to a pod."""
_NAMESPACE = r"[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?"
_FORMS = re.compile(
    rf"{_NAMESPACE}/[a-z0-9][-.a-z0-9]{{0,252}}|namespace:{_NAMESPACE}|user:[^,\s](?:[^,]*[^,\s])?"
)


class Exemption(Enum):
    """Why the changes of a subject pass."""

    KUBERNETES = "part of Kubernetes"
    KUBE_SYSTEM = "in kube-system, with any token"
    PROVIDER = "the provider's control plane"
    WRITER = "writer, with any credential"
    POD_WRITER = "writer, only from its pods"


@dataclass(frozen=True)
class Writer:
    """An entry of the annotation ``countersign.dev/writers``.

    ``NAMESPACE/ACCOUNT`` is a service account with tokens that are bound to a pod. ``user:NAME`` is
    that user name, and ``namespace:NAME`` every service account there, with any credential.
    """

    text: str

    @classmethod
    def parse(cls, text: str) -> Writer:
        """Check what the user has typed. Raises ``ClientError``."""
        if not (_FORMS.fullmatch(text) and text.isprintable()):
            raise ClientError(
                f"--writer {text}: expected NAMESPACE/ACCOUNT for the pods of a service account, "
                "user:NAME for an exact user name, or namespace:NAME for all service accounts of "
                "a namespace."
            )
        return cls(text)

    @property
    def needs_pod(self) -> bool:
        return not self.text.startswith(("user:", "namespace:"))

    @property
    def subject(self) -> Subject:
        """The subject that it names; for a namespace, the group of its service accounts."""
        form, _, name = self.text.partition(":")
        if self.needs_pod:
            return Subject(ACCOUNT, self.text)
        if form == "user":
            return Subject.of_user(name)
        return Subject(GROUP, f"system:serviceaccounts:{name}")

    def covers(self, subject: Subject) -> bool:
        own = self.subject
        return subject == own or (own.kind == GROUP and subject.namespace == own.namespace)


def exemption(subject: Subject, writers: Iterable[Writer]) -> Exemption | None:
    """Why the changes of a subject pass; None if they are rejected."""
    name = subject.name
    if subject.namespace == "kube-system":
        return Exemption.KUBE_SYSTEM
    if subject == Subject(GROUP, "system:nodes"):
        return Exemption.KUBERNETES
    if subject.kind == USER and name.startswith("system:") and name not in _NOT_KUBERNETES:
        return Exemption.KUBERNETES
    if subject.kind == USER and (name in _PROVIDER_USERS or name.startswith(_PROVIDER_PREFIX)):
        return Exemption.PROVIDER
    covering = [each for each in writers if each.covers(subject)]
    if any(not each.needs_pod for each in covering):
        return Exemption.WRITER
    return Exemption.POD_WRITER if covering else None


def writer_for(account: Subject) -> Writer:
    """The narrowest writer with which the program behind a service account keeps working."""
    if account.namespace == _OPENSHIFT:
        return Writer(f"namespace:{_OPENSHIFT}")
    if account.name == _RANCHER:
        return Writer(f"user:{ServiceAccount(*account.name.split('/')).user}")
    return Writer(account.name)
