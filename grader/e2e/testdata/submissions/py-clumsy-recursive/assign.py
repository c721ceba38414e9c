import math


def quicksort(xs):
    if len(xs) <= 1:
        return xs
    pivot = xs[0]
    smaller = [x for x in xs[1:] if x < pivot]
    bigger = [x for x in xs[1:] if x >= pivot]
    return quicksort(smaller) + [pivot] + quicksort(bigger)


def share(ids, partitions):
    # the first one takes his part rounded up, the others share the rest
    if len(ids) == 0:
        return []
    k = math.ceil(len(partitions) / len(ids))
    return [(ids[0], partitions[:k])] + share(ids[1:], partitions[k:])


def assign_range(topics, members):
    if len(topics) == 0:
        return {m.id: {} for m in members}
    result = assign_range(topics[1:], members)
    topic = topics[0]
    ids = quicksort([m.id for m in members if topic.name in m.topics])
    for member_id, part in share(ids, list(range(topic.partitions))):
        if len(part) > 0:
            result = dict(result)
            result[member_id] = {topic.name: part, **result[member_id]}
    return result
