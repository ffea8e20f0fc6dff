"""What incidents and the tasks after an execution are read from and written to."""

from dataclasses import dataclass

from countersign.cluster.interface import Cluster
from countersign.i18n.language import ENGLISH, Language
from countersign.incidents.repository import IncidentRepository
from countersign.stores.store import Store
from countersign.timing.clock import Clock


@dataclass(frozen=True)
class Backends:
    """The cluster, the knowledge base and the clock that incidents and follow-up tasks use."""

    cluster: Cluster
    store: Store
    repository: IncidentRepository
    clock: Clock
    language: Language = ENGLISH
    """The language of knowledge entries, timelines and proposals."""
    cluster_name: str = ""
    """The name of the cluster in knowledge entries; empty if it has none."""
