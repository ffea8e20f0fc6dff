"""Which playbooks fit an incident, and what a request has to do with both."""

from typing import Any

import pytest

from countersign.client.errors import ClientError
from countersign.client.playbooks import Repair, links_of, read_links, repair_body, step_operation
from countersign.cluster.connection import Call
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import incident, pending, playbook


async def test_the_most_reliable_playbooks_are_suggested_first() -> None:
    trust = {"new": 0, "good": 0.9, "fair": 0.5}
    made = [playbook(name=name, status={"trust": each}) for name, each in trust.items()]
    listed = {"items": [each.to_json() for each in made]}
    server = Server(incident().to_json(), listed)
    with pytest.raises(ClientError, match=r"These match: --playbook good .* fair .* new "):
        await repair_body(server.client, Repair(None, "inc-2031"), {})


@for_each(
    ("step", "says"),
    [
        (None, r"has 2 steps.* --step 1 \(ssh a sync\), --step 2 \(manual: "),
        (2, "Step 2 .* must be run manually: ssh b sync; date"),
    ],
)
def test_one_of_two_steps_has_to_be_named(step: int | None, says: str) -> None:
    with pytest.raises(ClientError, match=says):
        step_operation(playbook(steps=[{"ssh": "ssh a sync"}, {"ssh": "ssh b sync; date"}]), step)


def test_an_incident_can_be_named_in_a_field_or_in_a_text() -> None:
    assert links_of(pending(spec={"incident": "INC-42"})).incident_name == "INC-42"
    assert links_of(pending(spec={"description": "For INC-42."})).incident_name == "inc-42"


async def test_the_draft_of_a_repair_is_not_the_playbook_that_it_used() -> None:
    def answer(call: Call) -> Any:
        plural, name = call.path.split("/")[-2:]
        if plural == "incidents":
            return incident().to_json()
        sources = [] if name == "used" else ["inc-2031"]
        return playbook(name=name, source_incidents=sources).to_json()

    effects = {"playbook": {"state": "Done", "since": "2026-11-27T12:00:00Z"}}
    spec = {"incident": "inc-2031", "playbook": "used"}
    repair = pending(phase="Succeeded", spec=spec, status={"effects": effects})
    links = await read_links(Server(*[answer] * 3).client, repair)
    assert links.draft is not None
    assert links.draft.spec.source_incidents == ("inc-2031",)
