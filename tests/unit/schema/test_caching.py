"""A cached result belongs to one model, and not to its copies."""

from countersign.schema.caching import once_per_model
from countersign.schema.models import Model


class Counted(Model):
    number: int


def test_a_result_is_computed_once_for_a_model_and_again_for_its_copy():
    asked = []
    double = once_per_model(lambda model: asked.append(model.number) or 2 * model.number)
    one = Counted(number=1)
    two = one.model_copy(update={"number": 2})
    assert [double(one), double(one), double(two), double(one)] == [2, 2, 4, 2]
    assert asked == [1, 2]


def test_a_new_model_in_the_place_of_a_freed_one_gets_its_own_result():
    double = once_per_model(lambda model: 2 * model.number)
    assert [double(Counted(number=number)) for number in range(100)] == [*range(0, 200, 2)]
