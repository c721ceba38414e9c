import itertools

from assign import kafka_order


def assign_round_robin(topics, members):
    result = {m.id: {} for m in members}
    turns = itertools.cycle(sorted(members, key=kafka_order))
    for topic in sorted(topics):
        if any(topic.name in m.topics for m in members):
            for p in range(topic.partitions):
                owner = next(m for m in turns if topic.name in m.topics)
                result[owner.id].setdefault(topic.name, []).append(p)
    return result


def assign_sticky(topics, members, before):
    wanting = {t.name: [m.id for m in members if t.name in m.topics] for t in topics}
    result = {m.id: {t: [] for t in wanting} for m in members}
    load = dict.fromkeys(result, 0)

    def give(member_id, topic, p):
        result[member_id][topic].append(p)
        load[member_id] += 1

    def fewest(topic):
        return min(wanting[topic], key=load.get)

    free = []
    for topic, count in topics:
        had = {p: m for m in wanting[topic] for p in before[m].get(topic, [])}
        for p in range(count if wanting[topic] else 0):
            if p in had:
                give(had[p], topic, p)
            else:
                free.append((topic, p))
    for topic, p in free:
        give(fewest(topic), topic, p)

    while True:
        gaps = [(load[m] - load[fewest(t)], m, t) for m in result for t in wanting if result[m][t]]
        gap, giver, topic = max(gaps, default=(0, None, None))
        if gap <= 1:
            return result
        give(fewest(topic), topic, result[giver][topic].pop())
        load[giver] -= 1


def assign_cooperative(topics, members, before):
    reader = {(t, p): m for m in before for t in before[m] for p in before[m][t]}
    return {
        m: {t: [p for p in owned[t] if reader.get((t, p), m) == m] for t in owned}
        for m, owned in assign_sticky(topics, members, before).items()
    }
