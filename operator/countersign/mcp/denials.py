"""Describes a denial with the arguments of the tools. Its status names the plugin's options."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import PolicyDenial


def denial_message(request: ApprovalRequest) -> str:
    """Why policies denied a request, and what to add if that is enough. Empty if none did."""
    if not (denials := request.status.denials):
        return ""
    sentences = [denial.message for denial in denials]
    if all(map(_advice, denials)):
        sentences = [f"{denial.message} {_advice(denial)}" for denial in denials]
    policies = ", ".join(dict.fromkeys(denial.policy for denial in denials))
    return f"Denied by policy {policies}: {' '.join(dict.fromkeys(sentences))}"


def _advice(denial: PolicyDenial) -> str:
    if denial.missing_link:
        link = f'{{"name": "{denial.missing_link}", "url": URL}}'
        return f"Propose it again with {link} in links. If you have no such URL, ask the human."
    return "Propose it again with a reason." if denial.missing_description else ""
