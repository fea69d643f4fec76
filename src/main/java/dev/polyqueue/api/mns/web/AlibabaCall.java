package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.Numbers;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request to MNS in any of its APIs. All choose the account and the region in the same way. */
public abstract class AlibabaCall extends ApiCall {

    private static final Pattern CLOUD_HOST =
            Pattern.compile("[^:]*://([0-9]{1,20})\\.mns\\.([a-z0-9-]{1,60}?)(-internal(-vpc)?)?([.:/].*)?");

    /** An access key ID of 12 digits selects an account, as in SQS, but only on a server without keys. */
    private static final Pattern ACCOUNT_KEY = Pattern.compile("[0-9]{12}");

    protected final MnsSettings settings;
    private @Nullable MnsCaller caller;

    protected AlibabaCall(ApiRequest request, MnsSettings settings) {
        super(Api.MNS, request);
        this.settings = settings;
    }

    /** The request ID for the response. */
    protected abstract String requestId();

    /** The ID of the access key that the request names, not verified; null if it names none. */
    protected abstract @Nullable String claimedKeyId();

    /** The part of the path that belongs to the client's endpoint, without a trailing slash. */
    protected abstract String pathPrefix();

    /** Refuses a {@link #pathPrefix} that makes the base URL too long. */
    protected final void checkBaseUrl() {
        CallerAddress.lengthRefusal(request(), pathPrefix()).ifPresent(reason -> {
            throw MnsErrors.invalidArgument(reason);
        });
    }

    /** As strict as for the numbers in documents. */
    @Override
    protected final ToIntFunction<String> numberParser() {
        return Numbers::parse;
    }

    /** The code by which this API reports an error. */
    protected String codeOf(MnsException error) {
        return error.code();
    }

    /**
     * The caller, once Spring Security has accepted the request.
     *
     * @throws MnsException if the host names another account than that of the key
     */
    final MnsCaller caller() {
        if (caller == null) {
            Key<?> key = (Key<?>) principal();
            caller = new MnsCaller(
                    addressedAccount(key),
                    key == null ? Rights.ALL : key.rights(),
                    Objects.requireNonNullElse(settings.publicBaseUrl(), address() + pathPrefix()),
                    this);
        }
        return caller;
    }

    /** Scheme, host and port as the client wrote them, and the path prefix that a proxy has removed. */
    protected final String address() {
        return CallerAddress.of(request());
    }

    /**
     * Takes account and region from a host name like those of Alibaba Cloud, and otherwise from the key and the
     * settings (contract section 1.2).
     *
     * @param key null on a server without keys
     */
    private Account addressedAccount(@Nullable Key<?> key) {
        String own = key == null ? null : key.account();
        Matcher host = CLOUD_HOST.matcher(address());
        if (!host.matches()) {
            String named = key == null ? accountInAccessKey() : own;
            return new Account(Provider.ALIBABA, named == null ? settings.account() : named, settings.region());
        }
        if (own != null && !own.equals(host.group(1))) {
            throw MnsErrors.accessDenied("use the account " + host.group(1));
        }
        return new Account(Provider.ALIBABA, host.group(1), host.group(2));
    }

    private @Nullable String accountInAccessKey() {
        String keyId = claimedKeyId();
        return keyId != null && ACCOUNT_KEY.matcher(keyId).matches() ? keyId : null;
    }

    @Override
    public final String account() {
        return callersAccount().id();
    }

    @Override
    public final String region() {
        return callersAccount().region();
    }

    /** Does not create the caller: one created before authentication would be cached with all rights. */
    private Account callersAccount() {
        return caller != null ? caller.account() : addressedAccount((Key<?>) principal());
    }

    /** Scheme, host and port of this server as the client sees them. */
    final String hostId() {
        String url = Objects.requireNonNullElseGet(settings.publicBaseUrl(), this::address);
        int end = url.indexOf('/', url.indexOf("://") + "://".length());
        return end < 0 ? url : url.substring(0, end);
    }
}
