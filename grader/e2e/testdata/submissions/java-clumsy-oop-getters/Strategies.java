import java.util.*;

class Strategies {
    static Map<String, Map<String, List<Integer>>> assignRoundRobin(
            List<Topic> topics, List<Member> members) {
        ArrayList<Assign.Person> circle = Assign.makePeople(members);
        ArrayList<Topic> todo = new ArrayList<Topic>(topics);
        while (todo.size() > 0) {
            Topic first = todo.get(0);
            for (Topic t : todo) {
                if (t.name().compareTo(first.name()) < 0) {
                    first = t;
                }
            }
            todo.remove(first);
            int number = 0;
            while (number < first.partitions() && Assign.getSubscribers(circle, first.name()).size() > 0) {
                Assign.Person p = circle.remove(0);
                circle.add(p);
                if (p.getTopics().contains(first.name())) {
                    p.add(new Assign.Partition(first.name(), number));
                    number++;
                }
            }
        }
        return Assign.toMap(circle);
    }

    static String getOldOwner(Map<String, Map<String, List<Integer>>> before, String topic, int number) {
        String owner = null;
        for (String id : before.keySet()) {
            for (String t : before.get(id).keySet()) {
                if (t.equals(topic) && before.get(id).get(t).contains(number)) {
                    owner = id;
                }
            }
        }
        return owner;
    }

    static Assign.Person getPoorest(ArrayList<Assign.Person> people, String topic) {
        Assign.Person best = null;
        for (Assign.Person p : Assign.getSubscribers(people, topic)) {
            if (best == null || p.getPartitions().size() < best.getPartitions().size()) {
                best = p;
            }
        }
        return best;
    }

    static void balance(ArrayList<Assign.Person> people) {
        Collections.sort(people, (a, b) -> b.getPartitions().size() - a.getPartitions().size());
        for (Assign.Person rich : people) {
            for (int i = rich.getPartitions().size() - 1; i >= 0; i--) {
                Assign.Partition part = rich.getPartitions().get(i);
                Assign.Person poor = getPoorest(people, part.getTopic());
                if (rich.getPartitions().size() > poor.getPartitions().size() + 1) {
                    rich.remove(part);
                    poor.add(part);
                    balance(people); // and again
                    return;
                }
            }
        }
    }

    static Map<String, Map<String, List<Integer>>> assignSticky(
            List<Topic> topics, List<Member> members, Map<String, Map<String, List<Integer>>> before) {
        ArrayList<Assign.Person> people = Assign.makePeople(members);
        ArrayList<Assign.Partition> free = new ArrayList<Assign.Partition>();
        for (Topic t : topics) {
            for (int i = 0; i < t.partitions(); i++) {
                String old = getOldOwner(before, t.name(), i);
                boolean kept = false;
                for (Assign.Person p : people) {
                    if (p.getId().equals(old) && p.getTopics().contains(t.name())) {
                        p.add(new Assign.Partition(t.name(), i));
                        kept = true;
                    }
                }
                if (kept == false) {
                    free.add(new Assign.Partition(t.name(), i));
                }
            }
        }
        for (Assign.Partition part : free) {
            if (getPoorest(people, part.getTopic()) != null) {
                getPoorest(people, part.getTopic()).add(part);
            }
        }
        balance(people);
        return Assign.toMap(people);
    }

    static Map<String, Map<String, List<Integer>>> assignCooperative(
            List<Topic> topics, List<Member> members, Map<String, Map<String, List<Integer>>> before) {
        Map<String, Map<String, List<Integer>>> sticky = assignSticky(topics, members, before);
        ArrayList<Assign.Person> people = Assign.makePeople(members);
        for (Assign.Person p : people) {
            for (String topic : sticky.get(p.getId()).keySet()) {
                for (int number : sticky.get(p.getId()).get(topic)) {
                    String old = getOldOwner(before, topic, number);
                    if (old == null || old.equals(p.getId())) {
                        p.add(new Assign.Partition(topic, number));
                    }
                }
            }
        }
        return Assign.toMap(people);
    }
}
