import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.*;

class Decode {
    static Subscription decodeSubscription(byte[] metadata) {
        var in = ByteBuffer.wrap(metadata);
        try {
            int version = in.getShort();
            int count = in.getInt();
            if (version < 0 || count < 0) throw new Refusal("negative version or count");

            var topics = new ArrayList<String>();
            while (topics.size() < count) topics.add(new String(take(in, in.getShort()), StandardCharsets.UTF_8));
            int length = in.getInt();
            return new Subscription(version, topics, length == -1 ? null : take(in, length));
        } catch (BufferUnderflowException e) {
            throw new Refusal("the bytes end too early");
        }
    }

    private static byte[] take(ByteBuffer in, int n) {
        if (n < 0 || n > in.remaining()) throw new Refusal("cannot read " + n + " bytes");
        var bytes = new byte[n];
        in.get(bytes);
        return bytes;
    }
}
