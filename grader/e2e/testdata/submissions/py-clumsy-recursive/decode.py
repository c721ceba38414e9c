def unsigned(bs):
    if len(bs) == 0:
        return 0
    return unsigned(bs[:-1]) * 256 + bs[-1]


def read_int(bs, size):
    if len(bs) < size:
        raise ValueError("ended too early")
    if bs[0] > 127:
        return unsigned(bs[:size]) - 256 ** size, bs[size:]
    else:
        return unsigned(bs[:size]), bs[size:]


def read_names(bs, count):
    # base case
    if count == 0:
        return [], bs
    # recursive case
    length, bs = read_int(bs, 2)
    if length < 0 or length > len(bs):
        raise ValueError("bad name")
    others, rest = read_names(bs[length:], count - 1)
    return [bs[:length].decode()] + others, rest


def decode_subscription(metadata):
    version, rest = read_int(metadata, 2)
    count, rest2 = read_int(rest, 4)
    if version < 0 or count < 0:
        raise ValueError("negative")
    names, rest3 = read_names(rest2, count)
    length, rest4 = read_int(rest3, 4)
    if length == -1:
        return version, names, None
    elif length > len(rest4):
        raise ValueError("ended too early")
    else:
        return version, names, rest4[:length]
