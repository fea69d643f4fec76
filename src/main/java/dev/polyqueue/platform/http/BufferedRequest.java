package dev.polyqueue.platform.http;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;

/** A request whose body has been read into memory. */
public final class BufferedRequest extends HttpServletRequestWrapper {

    /**
     * Only the login sends a form. Larger bodies with that content type come from curl, which sends that type by
     * default.
     */
    private static final int MAX_FORM_BYTES = 8 * 1024;

    private final byte[] body;
    private @Nullable Map<String, String[]> parameters;
    private @Nullable String path;
    private volatile boolean firstDispatch = true;

    BufferedRequest(HttpServletRequest request, byte[] body) {
        super(request);
        this.body = body;
    }

    /** Replaces the path and the parameters with those that the request's API has decoded. */
    public void normalize(String normalizedPath, Map<String, String> decodedParameters) {
        path = normalizedPath;
        parameters = new LinkedHashMap<>();
        for (Map.Entry<String, String> parameter : decodedParameters.entrySet()) {
            parameters.put(parameter.getKey(), new String[] {parameter.getValue()});
        }
    }

    void endFirstDispatch() {
        firstDispatch = false;
    }

    /** After a late body, Tomcat calls the first dispatch asynchronous. Spring Security's filters would skip it. */
    @Override
    public DispatcherType getDispatcherType() {
        DispatcherType type = super.getDispatcherType();
        return firstDispatch && type == DispatcherType.ASYNC ? DispatcherType.REQUEST : type;
    }

    @Override
    public String getRequestURI() {
        return path == null ? super.getRequestURI() : getContextPath() + path;
    }

    @Override
    public ServletInputStream getInputStream() {
        ByteArrayInputStream in = new ByteArrayInputStream(body);
        return new ServletInputStream() {
            @Override
            public int read() {
                return in.read();
            }

            @Override
            public int read(byte[] to, int offset, int length) {
                return in.read(to, offset, length);
            }

            @Override
            public boolean isFinished() {
                return in.available() == 0;
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setReadListener(ReadListener listener) {
                throw new IllegalStateException("The body has been read");
            }
        };
    }

    @Override
    public BufferedReader getReader() {
        return new BufferedReader(new InputStreamReader(getInputStream(), StandardCharsets.UTF_8));
    }

    @Override
    public Map<String, String[]> getParameterMap() {
        if (parameters == null) {
            parameters = isForm() ? withForm(super.getParameterMap()) : super.getParameterMap();
        }
        return parameters;
    }

    /** A form encodes its line breaks, so a body of several lines is a file that curl has sent as a form. */
    private boolean isForm() {
        return getMethod().equals("POST")
                && body.length <= MAX_FORM_BYTES
                && StringUtils.startsWithIgnoreCase(getContentType(), MediaType.APPLICATION_FORM_URLENCODED_VALUE)
                && new String(body, StandardCharsets.UTF_8).strip().lines().count() <= 1;
    }

    /** Tomcat no longer parses a form once its stream has been read. */
    private Map<String, String[]> withForm(Map<String, String[]> query) {
        Map<String, String[]> all = new LinkedHashMap<>(query);
        for (String pair : StringUtils.tokenizeToStringArray(new String(body, StandardCharsets.UTF_8), "&")) {
            String[] parts = pair.split("=", 2);
            String value = parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8);
            all.compute(
                    URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                    (_, values) -> StringUtils.addStringToArray(values, value));
        }
        return all;
    }

    @Override
    public @Nullable String getParameter(String name) {
        String[] values = getParameterValues(name);
        return values == null ? null : values[0];
    }

    @Override
    public String @Nullable [] getParameterValues(String name) {
        return getParameterMap().get(name);
    }

    @Override
    public Enumeration<String> getParameterNames() {
        return Collections.enumeration(getParameterMap().keySet());
    }
}
