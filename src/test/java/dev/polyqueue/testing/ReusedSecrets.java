package dev.polyqueue.testing;

import dev.polyqueue.engine.secret.ClusterSecretService;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Has servers store the signing key that an earlier one generated, because generating an RSA key takes seconds. */
final class ReusedSecrets implements BeanPostProcessor {

    private static final Map<Object, Object> GENERATED = new ConcurrentHashMap<>();

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!(bean instanceof ClusterSecretService)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object[] arguments = call.getArguments();
            if (arguments.length == 2 && arguments[1] instanceof Supplier<?> generator) {
                arguments[1] = (Supplier<?>) () -> GENERATED.computeIfAbsent(arguments[0], name -> generator.get());
            }
            return call.proceed();
        });
        return proxy.getProxy();
    }
}
