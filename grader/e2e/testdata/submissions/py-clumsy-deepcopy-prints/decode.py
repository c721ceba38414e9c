import struct


def decode_subscription(metadata):
    print("DECODE", metadata)
    try:
        version = struct.unpack(">h", metadata[0:2])[0]
        metadata = metadata[2:]
        numTopics = struct.unpack(">i", metadata[0:4])[0]
        metadata = metadata[4:]
        print("version =", version, "numTopics =", numTopics)
        assert version >= 0
        assert numTopics >= 0
        topicList = []
        i = 0
        while i < numTopics:
            l = struct.unpack(">h", metadata[0:2])[0]
            metadata = metadata[2:]
            assert l >= 0
            name = b""
            for j in range(0, l):
                name += bytes([metadata[j]])
            metadata = metadata[l:]
            topicList.append(str(name, "utf-8"))
            print("topics so far", topicList)
            i += 1
        l = struct.unpack(">i", metadata[0:4])[0]
        metadata = metadata[4:]
        if l == -1:
            userData = None
        else:
            userData = b""
            for j in range(0, l):
                userData += bytes([metadata[j]])
    except:
        print("something went wrong")
        raise ValueError("bad bytes")
    return version, topicList, userData
