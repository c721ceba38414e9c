import java.util.*;

class Decode {
    /**
     * Reads the bytes that a member has sent.
     *
     * <p>These are the fields. All numbers are signed and big-endian.
     *
     * <pre>
     * version    int16
     * topics     int32 count; then, for each name, an int16 length and the name in UTF-8
     * user data  int32 length, or -1 for null; then that many bytes
     * </pre>
     *
     * <p>For example: {@code return new Subscription(0, List.of("orders"), null);}
     *
     * <p>A ByteBuffer reads one number after the other: getShort() an int16, and getInt() an
     * int32. Begin with the version alone:
     *
     * <pre>
     * int version = java.nio.ByteBuffer.wrap(metadata).getShort();
     * return new Subscription(version, List.of(), null);
     * </pre>
     *
     * <p>Then grade it. The report tells you the next step. Empty user data is a byte[0].
     * Ignore what follows the user data, whatever the version is.
     *
     * @throws Refusal if the bytes end too early, or if the version, the count or the length
     *     of a name is negative: {@code throw new Refusal("the bytes end too early");}
     *     Any other exception is a crash.
     */
    static Subscription decodeSubscription(byte[] metadata) {
        throw new Refusal("decodeSubscription in Decode.java is not written yet");
    }
}
