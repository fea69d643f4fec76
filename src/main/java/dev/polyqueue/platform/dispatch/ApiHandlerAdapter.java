package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.TreeBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.InitBinderDataBinderFactory;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ServletInvocableHandlerMethod;

/**
 * Extends Spring's adapter for controller methods, to pass the outcome of an API call to {@link ApiResponder}. It also
 * runs the {@link Callable} that any controller returns in a {@link WorkerPool}. Spring's own executor for those cannot
 * limit the wait for a thread apart from the time that a call takes.
 */
final class ApiHandlerAdapter extends RequestMappingHandlerAdapter {

    /** The API operations that change nothing. OCI's GetMessages does, but like every receive it returns a future. */
    private static final Pattern READ = Pattern.compile("Get|List|Peek|BatchPeek");

    private static final Set<HttpMethod> READ_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

    private final List<ApiArgumentResolver> resolvers;
    private final ApiResponder responder;
    private final @Nullable FaultInjector faults;
    private final Executor executor;
    private final Function<HandlerMethod, WorkerPool> pools;

    /**
     * @param executor runs the calls that a fault has delayed
     * @param pools finds the pool for a controller method
     */
    ApiHandlerAdapter(
            List<ApiArgumentResolver> resolvers,
            ApiResponder responder,
            @Nullable FaultInjector faults,
            Executor executor,
            Function<HandlerMethod, WorkerPool> pools) {
        this.resolvers = resolvers;
        this.responder = responder;
        this.faults = faults;
        this.executor = executor;
        this.pools = pools;
    }

    @Override
    public void afterPropertiesSet() {
        super.afterPropertiesSet();
        List<HandlerMethodArgumentResolver> all = new ArrayList<>(resolvers);
        all.addAll(Objects.requireNonNull(getArgumentResolvers()));
        setArgumentResolvers(all);
    }

    @Override
    protected ServletInvocableHandlerMethod createInvocableHandlerMethod(HandlerMethod method) {
        TreeBudget.open();
        return method.getBeanType().isAnnotationPresent(ApiController.class)
                ? new ApiMethod(method)
                : new PooledMethod(method);
    }

    @Override
    protected InitBinderDataBinderFactory createDataBinderFactory(List<InvocableHandlerMethod> binderMethods) {
        return new ApiBinderFactory(binderMethods, getWebBindingInitializer());
    }

    /** Submits a returned {@link Callable}, so that the rest of Spring MVC sees a future. */
    private class PooledMethod extends ServletInvocableHandlerMethod {

        /** Set if the request changes nothing, so that it may be throttled for the size of its result. */
        protected @Nullable ApiRequest read;

        PooledMethod(HandlerMethod method) {
            super(method);
        }

        @Override
        public void invokeAndHandle(
                ServletWebRequest request, ModelAndViewContainer container, @Nullable Object... provided)
                throws Exception {
            // The actuator's endpoints have no controller, and must answer when the budget is full
            if (READ_METHODS.contains(request.getHttpMethod())
                    && getBeanType().isAnnotationPresent(RestController.class)) {
                read = ApiRequest.find(request.getRequest());
            }
            super.invokeAndHandle(request, container, provided);
        }

        @Override
        protected @Nullable Object doInvoke(@Nullable Object... arguments) throws Exception {
            Object result = super.doInvoke(arguments);
            if (result instanceof DirectCall<?> direct) {
                return CompletableFuture.completedFuture(admit(direct.call()));
            }
            return result instanceof Callable<?> call
                    ? pools.apply(this).submit(TreeBudget.propagateTo(() -> admit(callInPool(call))))
                    : admit(result);
        }

        protected @Nullable Object callInPool(Callable<?> call) throws Exception {
            return call.call();
        }

        /**
         * Reserves memory for a read's response, or throws to discard the result. Runs on the thread that produced it,
         * before it can wait for another to render it. Received messages count from their claim instead.
         */
        private @Nullable Object admit(@Nullable Object result) {
            if (read != null && !(result instanceof CompletionStage)) {
                read.reserveForResponse(ResultSize.of(result));
            }
            return result;
        }
    }

    /** Created for each request. */
    private final class ApiMethod extends PooledMethod {

        private @Nullable ApiCall call;

        ApiMethod(HandlerMethod method) {
            super(method);
        }

        @Override
        public void invokeAndHandle(
                ServletWebRequest request, ModelAndViewContainer container, @Nullable Object... provided) {
            ApiCall current = ApiCall.of(request);
            call = current;
            if (READ.matcher(Objects.toString(current.action())).lookingAt()) {
                read = current.request();
            }
            container.setRequestHandled(true);
            try {
                responder.respond(current, future(invokeForRequest(request, container, provided)), getResponseStatus());
            } catch (Exception | Error failure) {
                if (faults != null) {
                    // Looks up the queue for the journal now, because other threads must not block for it
                    current.queueName();
                }
                responder.fail(current, failure);
            }
        }

        @Override
        protected @Nullable Object[] getMethodArgumentValues(
                NativeWebRequest request, @Nullable ModelAndViewContainer container, @Nullable Object... provided)
                throws Exception {
            return CachedCopies.repeatIfOutdated(() -> super.getMethodArgumentValues(request, container, provided));
        }

        /** Called with arguments that are resolved and valid, so a delayed call no longer needs the servlet request. */
        @Override
        protected Object doInvoke(@Nullable Object... arguments) {
            return faults == null
                    ? invokeMethod(arguments)
                    : faults.run(Objects.requireNonNull(call), executor, () -> invokeMethod(arguments));
        }

        @Override
        protected @Nullable Object callInPool(Callable<?> pooled) throws Exception {
            return CachedCopies.repeatIfOutdated(pooled);
        }

        /**
         * Repeats the call within its fault, which must hit only once. A future that fails later is not repeated,
         * because its request may have changed something.
         */
        private CompletableFuture<?> invokeMethod(@Nullable Object[] arguments) {
            ApiCall current = Objects.requireNonNull(call);
            CallEntries entries = current.notes().entries();
            try {
                return CachedCopies.repeatIfOutdated(() -> {
                    entries.forgetOutcome();
                    for (ApiArgumentResolver resolver : resolvers) {
                        resolver.renewCopies(current, arguments);
                    }
                    Object result = super.doInvoke(arguments);
                    if (entries.haveAllFailed()) { // a send of any of them would have checked the queue
                        CachedCopies.confirm();
                    }
                    return future(result);
                });
            } catch (Exception failure) {
                return CompletableFuture.failedFuture(failure);
            }
        }
    }

    private static CompletableFuture<?> future(@Nullable Object result) {
        return result instanceof CompletionStage<?> stage
                ? stage.toCompletableFuture()
                : CompletableFuture.completedFuture(result);
    }
}
