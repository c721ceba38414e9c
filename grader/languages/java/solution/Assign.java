import java.util.*;

class Assign {
    static final Comparator<Member> KAFKA_ORDER =
            Comparator.comparing(Member::instanceId, Comparator.nullsLast(String::compareTo)).thenComparing(Member::id);

    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        var result = empty(members);
        members.sort(KAFKA_ORDER);
        for (Topic topic : topics) {
            List<String> ids = wanting(topic, members);
            int next = 0;
            for (int i = 0; i < ids.size(); i++) {
                int count = topic.partitions() / ids.size() + (i < topic.partitions() % ids.size() ? 1 : 0);
                var share = new ArrayList<Integer>();
                while (share.size() < count) share.add(next++);
                result.get(ids.get(i)).put(topic.name(), share);
            }
        }
        return result;
    }

    static List<String> wanting(Topic topic, List<Member> members) {
        return members.stream().filter(m -> m.topics().contains(topic.name())).map(Member::id).toList();
    }

    static Map<String, Map<String, List<Integer>>> empty(List<Member> members) {
        var result = new HashMap<String, Map<String, List<Integer>>>();
        members.forEach(m -> result.put(m.id(), new HashMap<>()));
        return result;
    }
}
