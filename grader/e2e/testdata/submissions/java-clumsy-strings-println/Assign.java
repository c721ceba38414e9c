import java.util.*;

class Assign {
    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        Map<String, Map<String, List<Integer>>> result = new HashMap<>();
        for (Member m : members) {
            result.put(m.id(), new HashMap<>());
        }
        for (Topic t : topics) {
            LinkedList<String> ids = new LinkedList<>();
            for (Member m : members) {
                for (String name : m.topics()) {
                    if (name.equals(t.name()) && !ids.contains(m.id())) {
                        ids.add(m.id());
                        Collections.sort(ids);
                    }
                }
            }
            System.out.println("HERE " + t + " " + ids);
            try {
                int q = t.partitions() / ids.size();
                int r = t.partitions() % ids.size();
                for (int i = 0; i < ids.size(); i++) {
                    String numbers = "";
                    for (int p = q * i + Math.min(i, r); p < q * (i + 1) + Math.min(i + 1, r); p++) {
                        numbers = numbers + p + ",";
                    }
                    System.out.println(ids.get(i) + " -> " + numbers);
                    if (!numbers.equals("")) {
                        List<Integer> list = new LinkedList<>();
                        for (int k = 0; k < numbers.split(",").length; k++) {
                            list.add(Integer.parseInt(numbers.split(",")[k]));
                        }
                        result.get(ids.get(i)).put(t.name(), list);
                    }
                }
            } catch (ArithmeticException e) {
                System.out.println("nobody wants " + t.name());
            }
        }
        return result;
    }
}
