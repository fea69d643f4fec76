package dev.polyqueue.platform.push;

import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.Patience;
import java.util.List;
import java.util.Map;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Creates push clients for the unit tests of other packages. */
public final class PushClients {

    private PushClients() {}

    /** The client of a server without keys. */
    public static PushClient open() {
        PushPolicy policy = new PushPolicy(
                HostAllowList.of(List.of(), true),
                SystemDefaultDnsResolver.INSTANCE,
                Runnable::run,
                Patience.TIMEOUT,
                new AccountWarningLog());
        PushSettings defaults = new Binder(new MapConfigurationPropertySource(Map.of()))
                .bindOrCreate("polyqueue.push", PushSettings.class);
        return new PushClient(policy, defaults, Runnable::run);
    }
}
