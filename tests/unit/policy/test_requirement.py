"""Rules for all subclasses of ``Requirement``."""

from collections.abc import Iterator, Sequence

import pytest
from pydantic import Field

from countersign.api.signature import Signature
from countersign.api.status import MissingSignatures
from countersign.policy.approval_policy import PolicyRequire
from countersign.policy.requirement import Requirement


def test_every_requirement_is_part_of_policies() -> None:
    ours = {
        each for each in Requirement.__subclasses__() if each.__module__.startswith("countersign.")
    }
    assert ours == set(PolicyRequire.__bases__)


def test_a_requirement_that_checks_nothing_is_rejected_at_import() -> None:
    with pytest.raises(TypeError, match="checks nothing"):

        class Idle(Requirement):
            idle: bool | None = Field(default=None, description="Does nothing.")


def test_a_requirement_that_cannot_be_left_out_is_rejected_at_import() -> None:
    with pytest.raises(TypeError, match="needs a default"):

        class Everywhere(Requirement):
            everywhere: bool = Field(description="In every policy.")

            def rejects(self, signature: Signature) -> str | None:
                return f"{signature.signer} is nobody"


def test_a_requirement_that_lacks_approvals_requires_manual_approval() -> None:
    class Witness(Requirement):
        witness: str | None = Field(default=None, description="Who has to sign.")

        def missing(
            self, policy: str, approvals: Sequence[Signature]
        ) -> Iterator[MissingSignatures]:
            if self.witness and self.witness not in {each.signer for each in approvals}:
                yield MissingSignatures(
                    count=1, what="witness", policy=policy, users=(self.witness,)
                )

    assert Witness(witness="carol").requires_approvers()
    assert not Witness().requires_approvers()
