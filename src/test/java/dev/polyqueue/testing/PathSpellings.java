package dev.polyqueue.testing;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Tries to get past rules about paths. */
public final class PathSpellings {

    private PathSpellings() {}

    /** Ways to write a target that some layer of a server may take for the same. */
    public static List<String> of(String target, URI server) {
        String rest = target.substring(1);
        String first = rest.split("[/?]", -1)[0];
        String others = rest.substring(first.length()).replaceFirst("^/", "");
        String encoded = first.isEmpty() ? "%2F" + rest : "%%%02X".formatted((int) rest.charAt(0)) + rest.substring(1);
        List<String> paths = List.of(
                target,
                "/" + encoded,
                "/%25" + encoded.substring(1),
                "/" + first + ";a/" + others,
                "/" + first + ";/" + others,
                "/" + first + "%3Ba/" + others,
                "/" + first + "/" + others.replaceFirst("^[a-z]+", "$0;a=b"),
                "/" + first + "/" + others.replaceFirst("e", "%65"),
                target.replaceFirst("\\?|$", ";a$0"),
                target.replaceFirst("\\?|$", "/$0"),
                target.replaceFirst("\\?|$", "%00$0"),
                target.replaceFirst("\\?|$", "#/idle$0"),
                "/;a" + target,
                "/" + target,
                "/" + first + "//" + others,
                "/." + target,
                "/%2e" + target,
                "/" + first + "/./" + others,
                "/a/.." + target,
                "/actuator/health/../.." + target,
                "/swagger-ui/.." + target,
                "/swagger-ui/..;" + target,
                "/swagger-ui/%2e%2e" + target,
                "/" + first.toUpperCase(Locale.ROOT) + "/" + others,
                "/" + first + "%2F" + others,
                "/" + first + "\\" + others,
                "/" + first + "%5C" + others,
                "\\" + rest,
                rest);
        Stream<String> absolute = Stream.of(target, "/" + encoded, "?" + target).map(path -> server + path);
        return Stream.concat(paths.stream(), absolute)
                .filter(spelling -> !spelling.isEmpty())
                .toList();
    }
}
