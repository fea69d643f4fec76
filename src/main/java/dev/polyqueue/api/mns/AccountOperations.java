package dev.polyqueue.api.mns;

import dev.polyqueue.engine.account.AccountAttributesService;
import dev.polyqueue.engine.time.Clocks;
import java.util.HashMap;
import java.util.Map;

/** The operations on accounts (contract section 5). */
final class AccountOperations {

    private static final String LOGGING_BUCKET = "LoggingBucket";
    private static final String TRACE_ENABLED = "TraceEnabled";

    private final AccountAttributesService accounts;
    private final Clocks clocks;

    AccountOperations(AccountAttributesService accounts, Clocks clocks) {
        this.accounts = accounts;
        this.clocks = clocks;
    }

    /** Stores the logging bucket and the trace setting of an account; neither has any effect. */
    MnsResponse setAttributes(Call call) {
        XmlElement account = call.xml("Account");
        Map<String, String> changes = new HashMap<>();
        String bucket = account.text(LOGGING_BUCKET);
        if (bucket != null) {
            changes.put(LOGGING_BUCKET, bucket);
        }
        Integer trace = account.integer(TRACE_ENABLED, 0, Integer.MAX_VALUE);
        if (trace != null) {
            changes.put(TRACE_ENABLED, trace.toString());
        }
        accounts.change(call.owner(), changes);
        return MnsResponse.noContent();
    }

    /** Returns the attributes of the account, always including the logging bucket. */
    MnsResponse getAttributes(Call call) {
        Map<String, String> attributes = accounts.attributes(call.owner());
        return MnsResponse.ok(new XmlWriter("Account")
                .text(LOGGING_BUCKET, attributes.getOrDefault(LOGGING_BUCKET, ""))
                .text(TRACE_ENABLED, attributes.get(TRACE_ENABLED)));
    }

    /** Returns the ID of the addressed account; used by old clients only. */
    static MnsResponse getAccount(Call call) {
        return MnsResponse.ok(
                new XmlWriter("Account").text("AccountId", call.owner().id()));
    }

    /** Activates the service. Nothing needs to be activated here, so it only returns an order ID. */
    MnsResponse openService(Call call) {
        return MnsResponse.ok(new XmlWriter("OpenService")
                .number("OrderId", clocks.now(call.owner().id())));
    }
}
