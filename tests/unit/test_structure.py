"""Rules about the tree that import contracts cannot express."""

import ast
import re
from pathlib import Path

import pytest

from countersign.operations.model.operation import OPERATIONS, Operation
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow

SOURCE = Path(__file__).parents[2] / "operator/countersign"
FILES = [file for file in SOURCE.rglob("*") if file.suffix in (".py", ".html")]
KNOW_THE_FORMAT = (
    "api/",
    "operations/model/plan.py",
    "lifecycle/planning/",
    "lifecycle/execution/journal.py",
    "lifecycle/approval/transitions.py",  # It writes status.undo.
)


def test_only_the_model_the_planner_and_the_journal_know_where_steps_are_recorded() -> None:
    stored = re.compile(
        r"\bis_sequence\b|(?<!`)\b(status\.progress|result\.steps|status\.undo)\b(?!`)"
    )
    names = (str(file.relative_to(SOURCE)) for file in FILES if stored.search(file.read_text()))
    assert [name for name in names if not name.startswith(KNOW_THE_FORMAT)] == []


def test_one_module_reads_the_statuses_of_containers() -> None:
    readers = [file for file in FILES if "ontainerStatuses" in file.read_text()]
    assert readers == [SOURCE / "cluster/pods.py"]


MAY_NAME_OPERATIONS = {
    # Which operations can be approved in chat is a security rule, so it is one list to review.
    "policy/requirements/chat.py",
}


def operation_classes():
    classes = {*operation.__mro__ for operation in OPERATIONS.values()}
    return {cls.__name__ for cls in classes if issubclass(cls, Operation)} - {"Operation"}


def type_tests(source):
    """The lines that test the class or the name of an operation, or that list names."""
    classes, names, tree = operation_classes(), set(OPERATIONS), ast.parse(source)
    own = {node.name for node in ast.walk(tree) if isinstance(node, ast.ClassDef)}
    own |= {
        name.name
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom) and ".operations" not in (node.module or "")
        for name in node.names
    }

    def has_class(*nodes):
        words = {part.id for node in nodes for part in ast.walk(node) if isinstance(part, ast.Name)}
        return bool(words & classes - own)

    def has_name(*nodes):
        return any(isinstance(node, ast.Constant) and node.value in names for node in nodes)

    for node in ast.walk(tree):
        match node:
            case ast.Call(func=ast.Name("isinstance"), args=[_, tested]) | ast.MatchClass(tested):
                is_test = has_class(tested)
            case ast.MatchValue(value=value):
                is_test = has_name(value)
            case ast.Compare(left=left, comparators=others):
                # An entry of managedFields also has an operation named Apply.
                is_entry = ast.unparse(left).endswith(".get('operation')")
                is_test = (has_name(left, *others) and not is_entry) or has_class(left, *others)
            case ast.Tuple(elts=items) | ast.List(elts=items) | ast.Set(elts=items):
                is_test = len(items) > 1 and has_name(*items)
            case ast.Dict(keys=keys):
                is_test = has_name(*keys)
            case _:
                is_test = False
        if is_test:
            yield node.lineno


@for_each(
    "line",
    [
        "isinstance(step.operation, DeleteOperation | None)",
        "type(step.operation) is Scale",
        "step.operation.type == 'Scale'",
        "step.operation.type in ('Scale', 'Patch')",
        "TABLE = {'Scale': 1}",
        "match step.operation:\n    case Scale(): pass",
    ],
)
def test_a_type_test_is_recognized(line) -> None:
    assert list(type_tests(line))


def test_code_outside_operations_asks_for_properties_and_not_for_types() -> None:
    files = {str(file.relative_to(SOURCE)): file for file in FILES if file.suffix == ".py"}
    tests = {
        (name, line)
        for name, file in files.items()
        if not name.startswith("operations/")
        for line in type_tests(file.read_text())
    }
    unexpected = sorted(test for test in tests if test[0] not in MAY_NAME_OPERATIONS)
    assert unexpected == [], "add a property to Definition or Operation, and ask for that"
    assert {name for name, _ in tests} == MAY_NAME_OPERATIONS


def test_no_code_takes_the_text_of_a_path_or_of_an_object_apart() -> None:
    as_text = re.compile(
        r"\.(field|described)\.(startswith|endswith|r?partition|r?split|remove\w+)\("
        r"|\.field (==|!=|in|not in) [(\"]"
    )
    assert [file.name for file in FILES if as_text.search(file.read_text())] == []
