"""`make lint` notices each way to import a test module."""

from hack.check_test_imports import lines_that_import_tests
from tests.support.for_each import for_each


@for_each(
    ("source", "is_rejected"),
    [
        ("import tests.unit.test_make", True),
        ("from tests.unit import test_make", True),
        ("from tests.unit.test_make import ROOT", True),
        ("from .test_make import ROOT", True),
        ("from tests.support.cases import Case", False),
        ("from countersign.operations import test_pod", False),
    ],
)
def test_only_the_import_of_a_test_module_is_rejected(source, is_rejected):
    assert list(lines_that_import_tests(source)) == [1] * is_rejected
