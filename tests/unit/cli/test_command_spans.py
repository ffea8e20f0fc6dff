"""Commands in messages."""

from countersign.cli.plugin.output.screen import command_spans


def test_only_a_command_after_a_colon_can_be_copied_whole() -> None:
    text = "It failed. kubectl get pods shows why. Retry: kubectl get pod web-1.2, then wait."
    assert [text[a:b] for a, b in command_spans(text)] == ["kubectl get pod web-1.2"]
