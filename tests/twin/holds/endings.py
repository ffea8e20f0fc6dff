"""What a request must say about the end of its hold, given what syncs did to its values."""

from dataclasses import dataclass

from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.twin.holds.rules import BrokenRuleError, Values


@dataclass
class Ending:
    """``values`` are the promised ones that the object has had ever since the request."""

    request: str
    values: Values
    revision: int | None = None
    """The revision that was synced last when the hold ended."""
    is_reverted: bool = False
    is_reverted_by_same_revision: bool = False

    def after_write(self, ours: Values) -> None:
        self.values = {path: new for path, new in self.values.items() if ours.get(path) == new}

    def after_sync(self, ours: Values, revision: int) -> None:
        if any(ours.get(path) != new for path, new in self.values.items()):
            self.is_reverted = True
            self.is_reverted_by_same_revision |= revision == self.revision
        self.after_write(ours)

    def after_listing(self, listed: set[str], revision: int) -> None:
        if self.revision is None and self.request not in listed:
            self.revision = revision

    def check(self, team: Team, state: str) -> None:
        """Check rule 5."""
        if state == "Persisted" and self.is_reverted_by_same_revision:
            raise BrokenRuleError("5: the same revision reverted a Persisted hold", self.request)
        hold = team.request(self.request)["status"]["hold"]
        # On purpose: an undo posts no warning.
        if state != "Persisted" and hold["objects"][0].get("reason") != "Undone":
            try:
                eventually(lambda: self._has_warning(team), what="a Warning Event")
            except AssertionError:
                details = f"{self.request}: {hold}"
                raise BrokenRuleError(
                    "5: a hold lost its values without a warning", details
                ) from None

    def _has_warning(self, team: Team) -> bool:
        events = team.events(self.request)
        return any(e["type"] == "Warning" and e["reason"].startswith("Hold") for e in events)
