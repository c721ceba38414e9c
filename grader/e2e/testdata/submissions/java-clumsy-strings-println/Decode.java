import java.nio.charset.StandardCharsets;
import java.util.*;

class Decode {
    static String bits;

    static String cut(int howManyBytes) {
        if (howManyBytes > bits.length() / 8) {
            throw new Refusal("the bytes end too early");
        }
        String front = bits.substring(0, howManyBytes * 8);
        bits = bits.substring(howManyBytes * 8);
        return front;
    }

    static int positive(String s) {
        if (s.startsWith("1")) {
            throw new Refusal("negative number " + s);
        }
        return Integer.parseInt(s, 2);
    }

    static byte[] toBytes(String s) {
        byte[] b = new byte[s.length() / 8];
        for (int i = 0; i < b.length; i++) {
            b[i] = (byte) Integer.parseInt(s.substring(i * 8, i * 8 + 8), 2);
        }
        return b;
    }

    static Subscription decodeSubscription(byte[] metadata) {
        System.out.println("input: " + Arrays.toString(metadata));
        bits = "";
        for (byte b : metadata) {
            bits += String.format("%8s", Integer.toBinaryString(b & 0xFF)).replace(' ', '0');
        }
        int version = positive(cut(2));
        int count = positive(cut(4));
        System.out.println("version=" + version + " count=" + count);
        List<String> topics = new LinkedList<>();
        for (int i = 0; i < count; i++) {
            int length = positive(cut(2));
            topics.add(new String(toBytes(cut(length)), StandardCharsets.UTF_8));
            System.out.println("topic " + i + " = " + topics.get(i));
        }
        String last = cut(4);
        if (!last.contains("0")) {
            // all ones is -1
            return new Subscription(version, topics, null);
        }
        return new Subscription(version, topics, toBytes(cut(positive(last))));
    }
}
