package dev.polyqueue.security.login;

/** Matches if a keys file, a key or OpenID Connect is configured. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnSecured.Secured.class)
@interface ConditionalOnSecured {

    final class Secured implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return KeysSettings.isSecured(context.getEnvironment());
        }
    }
}
