def to_number(byte_list):
    bits = ""
    for b in byte_list:
        piece = bin(b)[2:]
        while len(piece) < 8:
            piece = "0" + piece
        bits = bits + piece
    number = int(bits, 2)
    if bits[0] == "1":
        number = number - 2 ** len(bits)
    return number


def take(data, how_many):
    taken = []
    for i in range(how_many):
        if len(data) == 0:
            raise ValueError("not enough bytes")
        taken = taken + [data.pop(0)]
    return taken


def decode_subscription(metadata):
    data = list(metadata)
    version = to_number(take(data, 2))
    if version < 0:
        raise ValueError("version is negative")
    count = to_number(take(data, 4))
    if count < 0:
        raise ValueError("count is negative")
    topics = []
    for i in range(count):
        length = to_number(take(data, 2))
        if length < 0:
            raise ValueError("length is negative")
        topics = topics + [bytes(take(data, length)).decode("utf-8")]
    length = to_number(take(data, 4))
    if length == -1:
        user_data = None
    else:
        user_data = bytes(take(data, length))
    return version, topics, user_data
