from assign import my_sort, make_dict


def get_member(members, member_id):
    for m in members:
        if m.id == member_id:
            return m


def old_owner(before, topic, p):
    for member_id in before:
        if topic in before[member_id]:
            if p in before[member_id][topic]:
                return member_id
    return None


def poorest(members, topic, owners):
    best = None
    best_count = 999999999
    for m in members:
        if topic in m.topics:
            if owners.count(m.id) < best_count:
                best = m.id
                best_count = owners.count(m.id)
    return best


def assign_round_robin(topics, members):
    circle = my_sort([m.id for m in members])
    rows = []
    for name in my_sort([t.name for t in topics]):
        wanted = False
        for m in members:
            if name in m.topics:
                wanted = True
        if wanted == True:
            n = [t.partitions for t in topics if t.name == name][0]
            for p in range(n):
                while name not in get_member(members, circle[0]).topics:
                    circle = circle[1:] + [circle[0]]
                rows.append([circle[0], name, p])
                circle = circle[1:] + [circle[0]]
    return make_dict(rows, members)


def sticky_rows(topics, members, before):
    # owners[i] is who has parts[i]
    parts = []
    owners = []
    for t in topics:
        for p in range(t.partitions):
            old = old_owner(before, t.name, p)
            parts.append([t.name, p])
            if old != None and t.name in get_member(members, old).topics:
                owners.append(old)
            else:
                owners.append(None)

    for i in range(len(parts)):
        if owners[i] == None:
            owners[i] = poorest(members, parts[i][0], owners)

    changed = True
    while changed:
        changed = False
        richest_first = sorted([m.id for m in members], key=owners.count, reverse=True)
        for rich in richest_first:
            for i in range(len(parts)):
                if changed == False and owners[i] == rich:
                    poor = poorest(members, parts[i][0], owners)
                    if owners.count(rich) - owners.count(poor) >= 2:
                        owners[i] = poor
                        changed = True
            if changed:
                break

    rows = []
    for i in range(len(parts)):
        if owners[i] != None:
            rows.append([owners[i], parts[i][0], parts[i][1]])
    return rows


def assign_sticky(topics, members, before):
    return make_dict(sticky_rows(topics, members, before), members)


def assign_cooperative(topics, members, before):
    rows = sticky_rows(topics, members, before)
    for row in rows.copy():
        if old_owner(before, row[1], row[2]) != None and old_owner(before, row[1], row[2]) != row[0]:
            rows.remove(row)
    return make_dict(rows, members)
