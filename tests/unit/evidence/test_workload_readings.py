"""A count from the end of a request, or later, replaces the health of a workload's reading."""

from countersign.evidence.results.workload_readings import FinalPodCounts, WorkloadReading
from tests.support.for_each import for_each

WEB = "Deployment shop/web"


@for_each(
    ("counts", "health"),
    [
        ({"ready": 1, "desired": 1}, "Healthy"),
        ({"ready": 3, "desired": 2}, "Healthy"),
        ({"ready": 0, "desired": 0}, "Unknown"),
        ({"ready": 1, "desired": 2}, "Unknown"),
        ({"ready": 1, "desired": 2, "fault": "OOMKilled"}, "Failing"),
    ],
)
def test_a_workload_is_healthy_only_with_all_its_pods(counts, health):
    pods = FinalPodCounts(name=WEB, **counts)
    assert WorkloadReading(WEB, "Progressing").counted_as(pods).health == health
    assert WorkloadReading(WEB, None).counted_as(pods).health is None
