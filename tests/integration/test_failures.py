"""What pytest prints about a failure, with the plugin of ``tests/support/failures.py``."""

import re

import pytest

from tests.support.harnesses.pytest_runs import output_of_pytest

DYING_SERVER = """
import pytest
from devcluster import Options, start

@pytest.fixture
def cluster():
    with start(Options(install=False)) as running:
        yield running

def test_other_failure(cluster):
    assert 0

def test_dying_server(cluster):
    cluster.kill_apiserver()
    cluster.kubectl("get", "namespaces")
"""


@pytest.mark.extended
def test_a_failure_shows_the_log_of_an_api_server_that_has_died(tmp_path):
    (tmp_path / "test_a.py").write_text(DYING_SERVER)
    output = output_of_pytest(tmp_path)
    before, _, after = output.partition(" kube-apiserver is not running. The end of its log ")
    assert "_ test_dying_server _" in before, output
    assert "is not running" not in before
    assert re.search(r"^[IWE]\d{4} .* \w+\.go:\d+\] ", after, re.MULTILINE), output


def test_a_failure_is_named_before_the_end_with_the_files_of_its_worker(tmp_path):
    (tmp_path / "test_a.py").write_text("def test_good(): pass\n")
    (tmp_path / "test_b.py").write_text("def test_bad(): assert 0\ndef test_unset(missing): pass\n")
    options = ("-p", "xdist.plugin", "-n", "1", "-m", "not other")
    output = output_of_pytest(tmp_path, *options, COUNTERSIGN_KUBERNETES="1.31")
    during, _, after = output.partition("= ERRORS =")
    assert [line for line in during.splitlines() if line.startswith("Failed test: ")] == [
        "Failed test: test_b.py::test_bad",
        "Failed test: test_b.py::test_unset (in setup)",
    ]
    assert (
        "\nCOUNTERSIGN_KUBERNETES=1.31 .venv/bin/pytest -m 'not other' test_a.py test_b.py\n"
        in after
    )
