package dev.polyqueue.testing;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;

/** Reads the tests' class files, some of which cannot be loaded without another SDK. */
public final class TestClasses {

    private TestClasses() {}

    /** The classes in a package and its subpackages, without the libraries that they use, which take long to read. */
    public static JavaClasses in(String packageName) {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new ClassFileImporter().importPath(Path.of("target", "test-classes", packageName.replace('.', '/')));
        });
    }
}
