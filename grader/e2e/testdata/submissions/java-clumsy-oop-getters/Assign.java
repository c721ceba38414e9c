import java.util.*;

class Assign {
    static class Partition {
        private String topic;
        private int number;

        public Partition(String topic, int number) {
            this.topic = topic;
            this.number = number;
        }

        public String getTopic() {
            return topic;
        }

        public int getNumber() {
            return number;
        }
    }

    static class Person {
        private Member member;
        private ArrayList<Partition> partitions = new ArrayList<Partition>();

        public Person(Member member) {
            this.member = member;
        }

        public String getId() {
            return member.id();
        }

        // defensive copies, like in the lecture
        public ArrayList<String> getTopics() {
            return new ArrayList<String>(member.topics());
        }

        public ArrayList<Partition> getPartitions() {
            return new ArrayList<Partition>(partitions);
        }

        public void add(Partition p) {
            partitions.add(p);
        }

        public void remove(Partition p) {
            partitions.remove(p);
        }
    }

    static ArrayList<Person> makePeople(List<Member> members) {
        ArrayList<Person> people = new ArrayList<Person>();
        for (Member m : members) {
            people.add(new Person(m));
        }
        for (int i = 0; i < people.size(); i++) {
            for (int j = i + 1; j < people.size(); j++) {
                if (people.get(i).getId().compareTo(people.get(j).getId()) > 0) {
                    Person temp = people.get(i);
                    people.set(i, people.get(j));
                    people.set(j, temp);
                }
            }
        }
        return people;
    }

    static ArrayList<Person> getSubscribers(ArrayList<Person> people, String topic) {
        ArrayList<Person> list = new ArrayList<Person>();
        for (Person p : people) {
            if (p.getTopics().contains(topic)) {
                list.add(p);
            }
        }
        return list;
    }

    static Map<String, Map<String, List<Integer>>> toMap(ArrayList<Person> people) {
        Map<String, Map<String, List<Integer>>> map = new HashMap<>();
        for (Person p : people) {
            map.put(p.getId(), new HashMap<>());
            for (int i = 0; i < p.getPartitions().size(); i++) {
                Partition part = p.getPartitions().get(i);
                if (!map.get(p.getId()).containsKey(part.getTopic())) {
                    map.get(p.getId()).put(part.getTopic(), new ArrayList<Integer>());
                }
                map.get(p.getId()).get(part.getTopic()).add(part.getNumber());
            }
        }
        return map;
    }

    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        ArrayList<Person> people = makePeople(members);
        for (Topic t : topics) {
            ArrayList<Person> subscribers = getSubscribers(people, t.name());
            int next = 0;
            for (Person p : subscribers) {
                int amount = t.partitions() / subscribers.size();
                if (subscribers.indexOf(p) < t.partitions() % subscribers.size()) {
                    amount++;
                }
                for (int i = 0; i < amount; i++) {
                    p.add(new Partition(t.name(), next));
                    next++;
                }
            }
        }
        return toMap(people);
    }
}
