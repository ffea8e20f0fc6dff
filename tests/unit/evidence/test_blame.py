"""Three bad rounds are blamed on the new pods of a rollout only if those explain them."""

from countersign.api.url_progress import Round
from countersign.evidence.pods.blame import EarlyRound, blamed_rollout
from tests.support.for_each import for_each
from tests.support.virtual_time import START


def blamed(failures, *shares, baseline=0):
    """Each of the `shares` belongs to a rollout, and has a value for each round, or one for all."""
    lists = [each if isinstance(each, list) else [each] * 3 for each in shares]
    rounds = [
        EarlyRound(Round(at=START, failures=count), dict(enumerate(of_round)))
        for count, *of_round in zip(failures, *lists, strict=True)
    ]
    return blamed_rollout(rounds, baseline)


@for_each(
    ("failures", "share", "baseline", "step"),
    [
        ([5, 4, 6], 0.25, 0, 0),
        ([15, 14, 16], 0.25, 0, None),  # The old pods fail.
        ([15, 14, 16], 0.75, 0, 0),
        ([5, 4, 6], 0.75, 0, None),
        ([10, 10, 10], 0.5, 0, None),  # Either would explain it.
        ([9, 9, 9], 0.45, 0, 0),  # The margin is exactly 6.
        ([9, 9, 10], 0.45, 0, None),
        ([5, 5, 5], 0.1, 0, 0),  # Each round has three failures more than the new pods explain.
        ([5, 5, 6], 0.1, 0, None),
        ([7, 7, 7], 0.1, 2, 0),
        ([4, 5, 5], [0, 0.25, 0.25], 0, None),  # The page failed before a new pod served.
        ([5, 5, 5], [0.25, None, 0.25], 0, None),
    ],
)
def test_one_rollout(failures, share, baseline, step):
    assert blamed(failures, share, baseline=baseline) == step


@for_each(
    ("web", "worker", "step"),
    [
        (0.25, 1, 0),
        (0.25, 0, 0),
        (1, 0.25, 1),
        (0.25, 0.75, None),  # The old pods of the worker explain it just as well.
        (0.25, None, None),
    ],
)
def test_the_new_pods_of_one_rollout_must_fit_better_than_the_old_pods_of_each(web, worker, step):
    assert blamed([5, 5, 5], web, worker) == step
