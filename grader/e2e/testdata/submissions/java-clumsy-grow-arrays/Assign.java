import java.util.*;

class Assign {
    static String[] addString(String[] old, String s) {
        String[] bigger = new String[old.length + 1];
        for (int i = 0; i < old.length; i++) {
            bigger[i] = old[i];
        }
        bigger[old.length] = s;
        return bigger;
    }

    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        // owner[t][p] = who gets partition p of topic t
        String[][] owner = new String[topics.size()][];
        for (int t = 0; t < topics.size(); t++) {
            String[] ids = new String[0];
            for (int m = 0; m < members.size(); m++) {
                boolean yes = false;
                for (int k = 0; k < members.get(m).topics().size(); k++) {
                    if (members.get(m).topics().get(k).equals(topics.get(t).name())) {
                        yes = true;
                    }
                }
                if (yes == true) {
                    ids = addString(ids, members.get(m).id());
                }
            }
            boolean swapped = true;
            while (swapped) {
                swapped = false;
                for (int i = 0; i < ids.length - 1; i++) {
                    if (ids[i].compareTo(ids[i + 1]) > 0) {
                        String tmp = ids[i];
                        ids[i] = ids[i + 1];
                        ids[i + 1] = tmp;
                        swapped = true;
                    }
                }
            }
            owner[t] = new String[0];
            for (int i = 0; i < ids.length; i++) {
                for (int j = 0; j < topics.get(t).partitions() / ids.length; j++) {
                    owner[t] = addString(owner[t], ids[i]);
                }
                if (i < topics.get(t).partitions() % ids.length) {
                    owner[t] = addString(owner[t], ids[i]);
                }
            }
        }

        Map<String, Map<String, List<Integer>>> result = new HashMap<>();
        for (int m = 0; m < members.size(); m++) {
            Map<String, List<Integer>> inner = new HashMap<>();
            for (int t = 0; t < topics.size(); t++) {
                List<Integer> list = new ArrayList<>();
                for (int p = 0; p < owner[t].length; p++) {
                    if (owner[t][p].equals(members.get(m).id())) {
                        list.add(p);
                    }
                }
                if (list.size() > 0) {
                    inner.put(topics.get(t).name(), list);
                }
            }
            result.put(members.get(m).id(), inner);
        }
        return result;
    }
}
