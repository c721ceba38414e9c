def kafka_order(member):
    is_dynamic = member.instance_id is None
    return is_dynamic, (member.id if is_dynamic else member.instance_id).encode("utf-16-be")


def assign_range(topics, members):
    members = sorted(members, key=kafka_order)
    result = {m.id: {} for m in members}
    for topic in topics:
        ids = [m.id for m in members if topic.name in m.topics]
        for i, member_id in enumerate(ids):
            share, extra = divmod(topic.partitions, len(ids))
            start = share * i + min(i, extra)
            result[member_id][topic.name] = list(range(start, start + share + (i < extra)))
    return result
