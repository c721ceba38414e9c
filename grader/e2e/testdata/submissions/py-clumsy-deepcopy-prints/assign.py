import copy


def assign_range(topics, members):
    answer = {}
    for member in members:
        answer[member.id] = {}

    for topic in topics:
        print("---- topic", topic)
        # copy so I dont break the original
        people = copy.deepcopy(members)
        for member in members:
            if member.topics.count(topic.name) == 0:
                people.remove(member)
        people.sort(key=lambda x: x.id)
        print("people:", [x.id for x in people])
        if len(people) == 0:
            continue

        # deal them out to see how many everybody gets
        counts = [0] * len(people)
        for p in range(topic.partitions):
            counts[counts.index(min(counts))] += 1
        print("counts:", counts)

        for i in range(len(people)):
            for p in range(sum(counts[:i]), sum(counts[:i + 1])):
                try:
                    answer[people[i].id][topic.name].append(p)
                except KeyError:
                    answer[people[i].id][topic.name] = [p]
            print(people[i].id, "has now", answer[people[i].id].get(topic.name))
    print("ANSWER", answer)
    return answer
