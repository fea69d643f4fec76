package dev.polyqueue.platform.settings;

/** Matches unless the console is turned off. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnConsole.NotOff.class)
public @interface ConditionalOnConsole {

    /** Reads the setting as its record does. */
    final class NotOff implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Binder.get(context.getEnvironment())
                    .bindOrCreate("polyqueue", ConsoleSettings.class)
                    .isOn();
        }
    }
}
