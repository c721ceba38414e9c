import java.util.*;

class Strategies {
    private static class Partition {
        String topic, reader, owner;
        int number;
        List<String> wanting;

        String fewest(Map<String, Integer> load) {
            return Collections.min(wanting, Comparator.comparing(load::get));
        }

        int gap(Map<String, Integer> load) {
            return load.get(owner) - load.get(fewest(load));
        }

        void giveTo(String id, Map<String, Integer> load) {
            if (owner != null) load.merge(owner, -1, Integer::sum);
            owner = id;
            load.merge(id, 1, Integer::sum);
        }
    }

    static Map<String, Map<String, List<Integer>>> assignRoundRobin(List<Topic> topics, List<Member> members) {
        topics.sort(Comparator.comparing(Topic::name));
        members.sort(Assign.KAFKA_ORDER);
        var all = wanted(topics, members, Map.of());
        int turn = 0;
        for (Partition p : all) {
            while (!p.wanting.contains(p.owner)) p.owner = members.get(turn++ % members.size()).id();
        }
        return collect(members, all);
    }

    static Map<String, Map<String, List<Integer>>> assignSticky(
            List<Topic> topics, List<Member> members, Map<String, Map<String, List<Integer>>> before) {
        return collect(members, balance(members, wanted(topics, members, before)));
    }

    static Map<String, Map<String, List<Integer>>> assignCooperative(
            List<Topic> topics, List<Member> members, Map<String, Map<String, List<Integer>>> before) {
        var all = balance(members, wanted(topics, members, before));
        all.removeIf(p -> p.reader != null && !p.reader.equals(p.owner));
        return collect(members, all);
    }

    private static List<Partition> wanted(
            List<Topic> topics, List<Member> members, Map<String, Map<String, List<Integer>>> before) {
        var all = new ArrayList<Partition>();
        for (Topic topic : topics) {
            var wanting = new ArrayList<>(Assign.wanting(topic, members));
            for (int number = 0; number < topic.partitions() && !wanting.isEmpty(); number++) {
                var p = new Partition();
                p.topic = topic.name();
                p.number = number;
                p.wanting = wanting;
                before.forEach((id, had) -> {
                    if (had.getOrDefault(p.topic, List.of()).contains(p.number)) p.reader = id;
                });
                all.add(p);
            }
        }
        return all;
    }

    private static List<Partition> balance(List<Member> members, List<Partition> all) {
        var load = new HashMap<String, Integer>();
        members.forEach(m -> load.put(m.id(), 0));
        for (Partition p : all) if (p.wanting.contains(p.reader)) p.giveTo(p.reader, load);
        for (Partition p : all) if (p.owner == null) p.giveTo(p.fewest(load), load);

        while (all.stream().anyMatch(p -> p.gap(load) > 1)) {
            Partition widest = Collections.max(all, Comparator.comparing(p -> p.gap(load)));
            widest.giveTo(widest.fewest(load), load);
        }
        return all;
    }

    private static Map<String, Map<String, List<Integer>>> collect(List<Member> members, List<Partition> all) {
        var result = Assign.empty(members);
        all.forEach(p -> result.get(p.owner).computeIfAbsent(p.topic, name -> new ArrayList<>()).add(p.number));
        return result;
    }
}
