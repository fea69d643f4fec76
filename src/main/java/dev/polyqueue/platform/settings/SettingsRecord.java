package dev.polyqueue.platform.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * A record that settings are read into.
 *
 * @param prefix the prefix of the names of its settings
 * @param type the class of the record
 */
record SettingsRecord(String prefix, Class<?> type) {

    /**
     * Returns the {@code @ConfigurationProperties} records in the packages of an application.
     */
    static List<SettingsRecord> of(Class<?> application) {
        List<SettingsRecord> found = new ArrayList<>();
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        for (BeanDefinition candidate : scanner.findCandidateComponents(application.getPackageName())) {
            Class<?> type = ClassUtils.resolveClassName(
                    String.valueOf(candidate.getBeanClassName()), application.getClassLoader());
            if (type.getProtectionDomain().equals(application.getProtectionDomain())) {
                found.add(new SettingsRecord(prefix(type), type));
            }
        }
        found.sort(Comparator.comparing((SettingsRecord each) ->
                        each.prefix()) // the general settings first, in --help and in the documents
                .thenComparing(each -> each.type() != PolyqueueSettings.class)
                .thenComparing(each -> each.type().getName()));
        return found;
    }

    Stream<KnownSetting> settings() {
        return KnownSetting.of(prefix, type);
    }

    private static String prefix(Class<?> type) {
        ConfigurationProperties properties = type.getAnnotation(ConfigurationProperties.class);
        if (properties == null || !type.isRecord()) {
            throw new IllegalStateException(type + " is no record with @ConfigurationProperties");
        }
        return properties.prefix().isEmpty() ? properties.value() : properties.prefix();
    }
}
