def decode_subscription(metadata):
    """Read the bytes that a member has sent, and return version, topics, user_data.

    These are the fields. All numbers are signed and big-endian.

        version    int16
        topics     int32 count; then, for each name, an int16 length and the name
        user data  int32 length, or -1 for null; then that many bytes

    topics is a list of str. user_data is bytes (b"" if empty), or None for null. For example:

        return 0, ["orders"], None

    To read a number, write "import struct" at the top of this file. ">h" is an int16
    and ">i" an int32, and the last argument is the position. Begin with the version alone:

        version = struct.unpack_from(">h", metadata, 0)[0]
        return version, [], None

    Then grade it. The report tells you the next step. For a name, bytes have .decode().

    Ignore what follows the user data, whatever the version is.

    Raise ValueError if the bytes end too early, or if the version, the count or the
    length of a name is negative. Any other exception, also struct.error, is a crash:

        raise ValueError("the bytes end too early")
    """
    raise NotImplementedError("decode_subscription in decode.py is not written yet")
