package dev.polyqueue.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadStartTest {

    private static final AtomicBoolean INITIALIZED = new AtomicBoolean();

    private final List<String> requested = new ArrayList<>();

    static final class Listed {
        static {
            INITIALIZED.set(true);
        }

        private Listed() {}
    }

    @Test
    void loadsClassesWithoutRunningThemAndSkipsThoseThatAreGoneOrBroken() {
        String listed = HeadStartTest.class.getName() + "$Listed";

        HeadStart.loadAll(new ClassLoader(getClass().getClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream(("# comment\nGone\nBroken\n" + listed).getBytes(UTF_8));
            }

            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                requested.add(name);
                if (name.equals("Broken")) {
                    throw new NoClassDefFoundError("its superclass");
                }
                return super.loadClass(name);
            }
        });

        assertThat(requested).containsExactly("Gone", "Broken", listed);
        assertThat(INITIALIZED).isFalse();
    }

    @Test
    void theRecordedListCoversTheLibraries() {
        HeadStart.loadAll(new ClassLoader(getClass().getClassLoader()) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                requested.add(name);
                throw new ClassNotFoundException(name);
            }
        });

        assertThat(requested).contains("org.hibernate.SessionFactory", "org.apache.catalina.startup.Tomcat");
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:TieredStopAtLevel=1,         2, true",
        "-XX:TieredStopAtLevel=1,         1, false",
        "-XX:SharedArchiveFile=a.jsa,     2, false",
        "-XX:ArchiveClassesAtExit=a.jsa,  2, false",
        "-XX:AOTCache=a.aot,              2, false"
    })
    void needsASecondProcessorAndNoClassArchive(String option, int processors, boolean helps) {
        assertThat(HeadStart.helps(List.of("-Xmx1g", option), processors)).isEqualTo(helps);
    }
}
