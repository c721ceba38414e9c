import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * A submission that answers with Kafka's own classes. ConsumerProtocol decodes, and the assignor of
 * the strategy assigns, as in the ConsumerCoordinator of a group's leader. An exception is the answer's error.
 */
public class Leader {
    static class Topic { String name; int partitions; }

    static class Member {
        String memberId, groupInstanceId, metadata;
        List<String> topics;
        Map<String, List<Integer>> ownedPartitions = Map.of();
        int generationId = 1;
    }

    static class Request { long id; String op, strategy = "range", metadata; List<Topic> topics; List<Member> members; }

    static final Gson GSON = new GsonBuilder().serializeNulls().disableHtmlEscaping().create();

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Request request = GSON.fromJson(line, Request.class);
            Map<String, Object> answer;
            try {
                answer = request.op.equals("decode") ? decode(request) : assign(request);
            } catch (RuntimeException e) {
                answer = new LinkedHashMap<>(Map.of("error", e.toString()));
            }
            answer.put("id", request.id);
            out.println(GSON.toJson(answer));
        }
    }

    static ByteBuffer bytes(String base64) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(base64));
    }

    static Map<String, Object> decode(Request request) {
        ByteBuffer buffer = bytes(request.metadata);
        short version = ConsumerProtocol.deserializeVersion(buffer.duplicate());
        Subscription subscription = ConsumerProtocol.deserializeSubscription(buffer);
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("version", version);
        answer.put("topics", subscription.topics());
        answer.put("userData", subscription.userData() == null ? null : base64(subscription.userData()));
        return answer;
    }

    static String base64(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    static Map<String, Object> assign(Request request) {
        Map<String, Subscription> subscriptions = new HashMap<>();
        for (Member member : request.members) {
            Subscription subscription = request.op.equals("lead")
                ? ConsumerProtocol.deserializeSubscription(bytes(member.metadata))
                : subscription(member);
            subscription.setGroupInstanceId(Optional.ofNullable(member.groupInstanceId));
            subscriptions.put(member.memberId, subscription);
        }
        Map<String, Map<String, List<Integer>>> assignment = new LinkedHashMap<>();
        assignor(request.strategy).assign(cluster(request.topics), new GroupSubscription(subscriptions))
            .groupAssignment().forEach((member, owned) -> {
                Map<String, List<Integer>> topics = new LinkedHashMap<>();
                owned.partitions().forEach(p -> topics.computeIfAbsent(p.topic(), t -> new ArrayList<>()).add(p.partition()));
                assignment.put(member, topics);
            });
        return new LinkedHashMap<>(Map.of("assignment", assignment));
    }

    static ConsumerPartitionAssignor assignor(String strategy) {
        return switch (strategy) {
            case "roundrobin" -> new RoundRobinAssignor();
            case "sticky" -> new StickyAssignor();
            case "cooperative-sticky" -> new CooperativeStickyAssignor();
            default -> new RangeAssignor();
        };
    }

    /** Returns what a member sends that had some partitions before. StickyAssignor has them in the user data. */
    static Subscription subscription(Member member) {
        List<TopicPartition> owned = new ArrayList<>();
        member.ownedPartitions.forEach((topic, numbers) -> numbers.forEach(p -> owned.add(new TopicPartition(topic, p))));
        if (owned.isEmpty()) {
            return new Subscription(member.topics);
        }
        StickyAssignor before = new StickyAssignor();
        before.onAssignment(new Assignment(owned), new ConsumerGroupMetadata("group", member.generationId, member.memberId, Optional.empty()));
        ByteBuffer userData = before.subscriptionUserData(Set.copyOf(member.topics));
        return new Subscription(member.topics, userData, owned, member.generationId, Optional.empty());
    }

    /** Returns the cluster metadata, without racks. For Kafka, a topic without partitions does not exist. */
    static Cluster cluster(List<Topic> topics) {
        List<PartitionInfo> partitions = new ArrayList<>();
        for (Topic topic : topics) {
            for (int p = 0; p < topic.partitions; p++) {
                partitions.add(new PartitionInfo(topic.name, p, null, new Node[0], new Node[0]));
            }
        }
        return new Cluster("cluster", List.of(), partitions, Set.of(), Set.of());
    }
}
