import java.util.*;

class Decode {
    static byte[] addByte(byte[] old, byte b) {
        byte[] bigger = new byte[old.length + 1];
        for (int i = 0; i < old.length; i++) {
            bigger[i] = old[i];
        }
        bigger[old.length] = b;
        return bigger;
    }

    static Subscription decodeSubscription(byte[] metadata) {
        try {
            int version = metadata[0] * 256 + (metadata[1] & 0xff);
            int count = metadata[2] * 16777216 + (metadata[3] & 0xff) * 65536 + (metadata[4] & 0xff) * 256 + (metadata[5] & 0xff);
            if (version < 0 || count < 0) {
                throw new Refusal("negative");
            }
            int x = 6;
            String[] names = new String[0];
            for (int i = 0; i < count; i++) {
                int len = metadata[x] * 256 + (metadata[x + 1] & 0xff);
                x = x + 2;
                if (len < 0) {
                    throw new Refusal("negative");
                }
                byte[] name = new byte[0];
                for (int j = 0; j < len; j++) {
                    name = addByte(name, metadata[x]);
                    x++;
                }
                names = Assign.addString(names, new String(name, "UTF-8"));
            }
            int len = metadata[x] * 16777216 + (metadata[x + 1] & 0xff) * 65536 + (metadata[x + 2] & 0xff) * 256 + (metadata[x + 3] & 0xff);
            x = x + 4;
            byte[] data = null;
            if (len != -1) {
                data = new byte[0];
                for (int j = 0; j < len; j++) {
                    data = addByte(data, metadata[x + j]);
                }
            }
            return new Subscription(version, Arrays.asList(names), data);
        } catch (Exception e) {
            e.printStackTrace();
            throw new Refusal("bad bytes");
        }
    }
}
