package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.ErrorFormat.Report;
import dev.polyqueue.platform.web.HttpApi;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the test tools may be used, and forwards their requests before an API can take them for its own. */
final class TestToolsAccess {

    private final PolyqueueSettings settings;
    private final Supplier<Stream<ApiDescription>> apis;

    /** @param apis called when the first request arrives */
    TestToolsAccess(PolyqueueSettings settings, Supplier<Stream<ApiDescription>> apis) {
        this.settings = settings;
        this.apis = apis;
    }


    /** Null if they are on. That can change, because the keys can. */
    @Nullable
    Report whyOff() {
        if (!settings.hasTestTools()) {
            return Report.json(
                    404, "TestToolsOff", "The test tools are off. To turn them on, set POLYQUEUE_TEST_TOOLS=true");
        }
        if (settings.testTools() == null && apis.get().anyMatch(ApiDescription::requiresSignatures)) {
            return Report.json(
                    404,
                    "TestToolsOff",
                    "The test tools are off because requests must be signed. To let everyone use them, set"
                            + " POLYQUEUE_TEST_TOOLS=true");
        }
        return null;
    }
}
