import java.nio.charset.StandardCharsets;
import java.util.*;

class Decode {
    static class ByteQueue {
        private ArrayList<Byte> bytes = new ArrayList<Byte>();

        public ByteQueue(byte[] array) {
            for (int i = 0; i < array.length; i++) {
                bytes.add(Byte.valueOf(array[i]));
            }
        }

        public byte[] getBytes(int n) {
            if (n < 0 || n > bytes.size()) {
                throw new Refusal("Wrong length: " + n);
            }
            byte[] array = new byte[n];
            for (int i = 0; i < n; i++) {
                array[i] = bytes.remove(0);
            }
            return array;
        }

        public int getNumber(int n) {
            byte[] array = getBytes(n);
            int number = array[0]; // keeps the minus
            for (int i = 1; i < n; i++) {
                int b = array[i];
                if (b < 0) {
                    b = b + 256;
                }
                number = number * 256 + b;
            }
            return number;
        }
    }

    static Subscription decodeSubscription(byte[] metadata) {
        ByteQueue queue = new ByteQueue(metadata);
        int version = queue.getNumber(2);
        int count = queue.getNumber(4);
        if (version < 0 || count < 0) {
            throw new Refusal("Negative number");
        }
        ArrayList<String> topics = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            topics.add(new String(queue.getBytes(queue.getNumber(2)), StandardCharsets.UTF_8));
        }
        int length = queue.getNumber(4);
        if (length == -1) {
            return new Subscription(version, topics, null);
        } else {
            return new Subscription(version, topics, queue.getBytes(length));
        }
    }
}
