def my_sort(things):
    things = things.copy()
    done = []
    while len(things) > 0:
        smallest = things[0]
        for x in things:
            if x < smallest:
                smallest = x
        things.remove(smallest)
        done.append(smallest)
    return done


# rows look like [member, topic, partition]
def make_dict(rows, members):
    result = {}
    for m in members:
        result[m.id] = {}
        for row in rows:
            if row[0] == m.id:
                if row[1] not in list(result[m.id].keys()):
                    result[m.id][row[1]] = []
                result[m.id][row[1]] = result[m.id][row[1]] + [row[2]]
    return result


def assign_range(topics, members):
    rows = []
    for t in topics:
        ids = []
        for m in members:
            for name in m.topics:
                if name == t.name and m.id not in ids:
                    ids.append(m.id)
        ids = my_sort(ids)
        if ids != []:
            left = list(range(t.partitions))
            for x in ids:
                amount = int(t.partitions / len(ids))
                if ids.index(x) < t.partitions % len(ids):
                    amount = amount + 1
                for k in range(amount):
                    rows.append([x, t.name, left.pop(0)])
    return make_dict(rows, members)
