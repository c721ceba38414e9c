import com.google.gson.Gson;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.utils.Utils;

/**
 * Prints the defaults of Kafka's consumer, and for each group the partition of __consumer_offsets
 * (one of 50) that has its offsets. The arguments are the names of the groups in base64.
 */
public class Facts {
    public static void main(String[] args) {
        Map<String, Integer> partitions = new LinkedHashMap<>();
        for (String arg : args) {
            String group = new String(Base64.getDecoder().decode(arg), StandardCharsets.UTF_8);
            partitions.put(group, Utils.abs(group.hashCode()) % 50);
        }
        Map<String, String> defaults = new LinkedHashMap<>();
        ConsumerConfig.configDef().defaultValues().forEach((name, value) -> defaults.put(name, String.valueOf(value)));
        new PrintStream(System.out, true, StandardCharsets.UTF_8)
            .println(new Gson().toJson(Map.of("partitions", partitions, "defaults", defaults)));
    }
}
