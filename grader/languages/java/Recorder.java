package mustertrace;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.function.Function;

/**
 * Runs a program that MusterRewriter has compiled, and prints an event for each statement of the student's
 * that runs. trace.go describes the events. The first ones are those that the rewriter has left in
 * announcements.txt. The argument is the program's main class.
 */
public class Recorder {
    static final int MAX_EVENTS = 6000, MAX_LENGTH = 400, MAX_ELEMENTS = 40, MAX_DEPTH = 6;
    static final java.io.PrintStream OUTPUT = System.out; // The program may replace System.out.
    static int events;
    static boolean isLoading; // It is true if the latest event came from the initialization of a class.

    public static void main(String[] args) throws Exception {
        try (var announcements = Recorder.class.getResourceAsStream("announcements.txt")) {
            new String(announcements.readAllBytes(), StandardCharsets.UTF_8).lines()
                .forEach(event -> OUTPUT.println("\nmuster-trace\t" + event));
        }
        launch(ClassLoader.getSystemClassLoader().loadClass(args[0]));
    }

    /** The rewritten code calls this, also within conditions. */
    public static boolean event(String kind, String place, Object... variables) {
        record(kind, place, variables);
        return true;
    }

    /** Starts a program as the java command does. Its main method need not be static, public or have a parameter. */
    static void launch(Class<?> program) throws Exception {
        Method main = findMain(program, String[].class).or(() -> findMain(program)).orElseThrow();
        main.setAccessible(true);

        Object instance = null;
        if (!Modifier.isStatic(main.getModifiers())) {
            var constructor = program.getDeclaredConstructor();
            constructor.setAccessible(true);
            instance = constructor.newInstance();
        }
        main.invoke(instance, main.getParameterCount() == 0 ? new Object[0] : new Object[] {new String[0]});
    }

    /** Returns the main method with these parameters that a class declares or inherits. */
    static Optional<Method> findMain(Class<?> program, Class<?>... parameters) {
        var methods = new ArrayList<Method>();
        for (Class<?> type = program; type != null; type = type.getSuperclass()) {
            methods.addAll(List.of(type.getDeclaredMethods()));
        }
        methods.addAll(List.of(program.getMethods())); // These include the default methods of interfaces.

        return methods.stream()
            .filter(m -> m.getName().equals("main") && Arrays.equals(m.getParameterTypes(), parameters))
            .filter(m -> m.getReturnType() == void.class && !Modifier.isPrivate(m.getModifiers()))
            .findFirst();
    }

    static void emit(String kind, String place, Collection<String> values) {
        var line = new StringBuilder((isLoading ? "\nmuster-loading\t" : "\nmuster-trace\t") + kind + "\t" + place);
        values.forEach(value -> line.append('\t').append(value.replace("\t", "\\t").replace("\r", "\\r").replace("\n", "\\n")));
        OUTPUT.println(line);
    }

    /**
     * Reports whether a static initializer is running. Searching the whole stack is slow in a deep recursion,
     * so that is done only if the previous event came from one. At its first event, it is near the top.
     */
    static boolean isInStaticInitializer() {
        final int nearTop = 50;
        return StackWalker.getInstance().walk(frames -> frames
            .limit(isLoading ? Long.MAX_VALUE : nearTop)
            .anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
    }

    /** variables are paths such as "m.topics()" and the values of their first names, in turn. */
    static synchronized void record(String kind, String place, Object[] variables) {
        isLoading = isInStaticInitializer();
        if (!kind.equals("initializes") && ++events > MAX_EVENTS) {
            emit("stopped", place, List.of());
            Runtime.getRuntime().halt(0);
        }

        var shown = new LinkedHashMap<String, String>();
        for (int i = 0; i < variables.length; i += 2) {
            String[] parts = ((String) variables[i]).split("(?<!^super)\\."); // An inherited variable is named as in "super.at".
            String name = parts[0];
            Object value = variables[i + 1];
            for (int j = 1; j < parts.length && isField(value, parts[j]); j++) {
                value = fieldsOf(value).get(parts[j].replace("()", ""));
                name += "." + parts[j];
            }

            String text = show(value, 0);
            text = text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
            shown.put(name, (name.isEmpty() ? "" : name + "=") + text);
        }
        emit(kind, place, shown.values());
    }

    /** Reports whether a part of a path is a field of an object's own class, or a record's accessor. Other methods can do anything. */
    static boolean isField(Object value, String part) {
        String name = part.replace("()", "");
        return fieldsOf(value).containsKey(name) && (!part.endsWith("()") || value instanceof Record)
            && Arrays.stream(value.getClass().getDeclaredFields()).anyMatch(field -> field.getName().equals(name));
    }

    /**
     * Returns the fields that an object has from the student's classes, without running any of its code. If two of
     * these declare the same name, each field is named with its class, and no path leads through it.
     */
    static Map<String, Object> fieldsOf(Object value) {
        var declared = new ArrayList<Field>();
        Class<?> type = value == null ? Object.class : value.getClass();
        for (; type != null && !type.getModule().isNamed(); type = type.getSuperclass()) {
            declared.addAll(0, List.of(type.getDeclaredFields()));
        }

        var names = declared.stream().map(Field::getName).toList();
        var fields = new LinkedHashMap<String, Object>();
        for (Field field : declared) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                String owner = Collections.frequency(names, field.getName()) > 1 ? nameOf(field.getDeclaringClass()) + "." : "";
                try {
                    fields.put(owner + field.getName(), field.get(value));
                } catch (IllegalAccessException closed) {
                    // It is left out.
                }
            }
        }
        return fields;
    }

    /** Returns the name of a class. An anonymous class goes by what it implements or extends. */
    static String nameOf(Class<?> type) {
        if (!type.isAnonymousClass()) {
            return type.getSimpleName();
        }
        return nameOf(type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type.getSuperclass());
    }

    static String show(Object value, int depth) {
        Function<Object, String> inner = element -> show(element, depth + 1);
        Function<Map.Entry<?, ?>, String> entry = e -> inner.apply(e.getKey()).replace("\"", "") + ": " + inner.apply(e.getValue());

        if (depth > MAX_DEPTH) return "...";
        if (value == null || value instanceof Number || value instanceof Boolean) return String.valueOf(value);
        if (value instanceof Enum<?> constant) return constant.name();
        if (value instanceof Character c) return "'" + c + "'";
        if (value instanceof CharSequence s) return "\"" + s.subSequence(0, Math.min(s.length(), MAX_LENGTH)) + "\"";
        if (value instanceof ByteBuffer b) return "(at byte " + b.position() + " of " + b.limit() + ")";
        if (value instanceof java.io.ByteArrayInputStream in) return "(bytes left: " + in.available() + ")";
        if (value instanceof java.io.DataInputStream in) return bytesLeft(in);
        if (value instanceof Throwable t) return nameOf(t.getClass());
        if (value instanceof Optional<?> o) return "Optional" + sequence("[]", ", ", o.stream().toList(), inner);
        if (value instanceof Map.Entry<?, ?> e) return entry.apply(e);
        if (value instanceof Map<?, ?> map) return sequence("{}", ", ", map.entrySet(), entry);
        if (value instanceof Collection<?> list) return sequence("[]", ", ", list, inner);

        String type = nameOf(value.getClass());
        if (value.getClass().isArray()) {
            var elements = new AbstractList<Object>() {
                public int size() { return Array.getLength(value); }
                public Object get(int i) { return Array.get(value, i); }
            };
            return value instanceof byte[] ? sequence("[]", " ", elements, "%02x"::formatted) : show(elements, depth);
        }

        Map<String, Object> fields = fieldsOf(value);
        if (value.getClass().isHidden()) return "<lambda>";
        if (fields.isEmpty()) return "<" + type + ">";
        // The failing case shows the other fields of a member.
        if (type.equals("Member")) {
            return "{" + String.join(", ", fields.entrySet().stream().limit(2).map(entry).toList()) + ", ...}";
        }
        return sequence("{}", ", ", fields.entrySet(), entry);
    }

    static String bytesLeft(java.io.DataInputStream in) {
        try {
            return "(bytes left: " + in.available() + ")";
        } catch (java.io.IOException closed) {
            return "(closed)";
        }
    }

    static <T> String sequence(String brackets, String separator, Collection<? extends T> items, Function<T, String> element) {
        var shown = new StringJoiner(separator);
        try {
            items.stream().limit(MAX_ELEMENTS).forEach(item -> shown.add(element.apply(item)));
            String more = items.size() > MAX_ELEMENTS ? " ... " + items.size() + " in all" : "";
            return brackets.charAt(0) + shown.toString() + more + brackets.charAt(1);
        } catch (ConcurrentModificationException outdated) { // The value is a view of a list that has changed.
            return "<outdated>";
        }
    }
}
