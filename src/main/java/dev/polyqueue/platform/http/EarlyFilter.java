package dev.polyqueue.platform.http;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;

/** The servlet filters that run before Spring Security, in their order. */
public enum EarlyFilter {
    NON_BLOCKING_IO,
    API_ROUTING,
    UNREADABLE_REQUESTS;

    /** Also registers the filter for asynchronous dispatches, in which a request arrives if its body was late. */
    public FilterRegistrationBean<Filter> register(Filter filter) {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
        registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + ordinal());
        return registration;
    }
}
