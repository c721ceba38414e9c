# The strategies of kafka-python. This follows submissions/python-right/leader.py.
from types import SimpleNamespace

from kafka.coordinator.assignors.cooperative_sticky import CooperativeStickyAssignor
from kafka.coordinator.assignors.roundrobin import RoundRobinPartitionAssignor
from kafka.coordinator.assignors.sticky.sticky_assignor import StickyPartitionAssignor
from kafka.structs import TopicPartition

ASSIGNORS = {
    "roundrobin": RoundRobinPartitionAssignor,
    "sticky": StickyPartitionAssignor,
    "cooperative-sticky": CooperativeStickyAssignor,
}

answer_by_range = answer


class Cluster:
    def __init__(self, topics):
        self.sizes = {topic["name"]: topic["partitions"] for topic in topics}

    def topics(self):
        return set(self.sizes)

    def partitions_for_topic(self, topic):
        return set(range(self.sizes[topic])) if topic in self.sizes else None


def joined(member, assignor):
    """Returns what the leader sees of a member."""
    owned = member.get("ownedPartitions", {}).items()
    assignor.member_assignment = [TopicPartition(topic, p) for topic, partitions in owned for p in partitions]
    assignor.generation = member.get("generationId", 1)
    return SimpleNamespace(
        member_id=member["memberId"], group_instance_id=member.get("groupInstanceId"), metadata=assignor.metadata(member["topics"])
    )


def answer(request):
    strategy = request.get("strategy")
    if strategy not in ASSIGNORS:
        return answer_by_range(request)
    members = [joined(member, ASSIGNORS[strategy]()) for member in request["members"]]
    assignment = {}
    for member, found in ASSIGNORS[strategy]().assign(Cluster(request["topics"]), members).items():
        assignment[member] = {}
        for topic, partition in found.partitions():
            assignment[member].setdefault(topic, []).append(partition)
    return {"assignment": assignment}


main()
