package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Registers a bean only if the test tools are on. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnTestTools.Enabled.class)
public @interface ConditionalOnTestTools {

    final class Enabled implements Condition {

        /** Cached, because binding the settings again for each bean would add about 5 % to the startup time. */
        private static final Map<Environment, Boolean> RESULTS = Collections.synchronizedMap(new WeakHashMap<>());

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return RESULTS.computeIfAbsent(
                    context.getEnvironment(),
                    environment -> PolyqueueSettings.of(environment).hasTestTools());
        }
    }
}
