package dev.polyqueue.api.mns.account;

import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.account.AccountAttributesService;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Map;
import org.springframework.stereotype.Service;

/** Keeps the attributes of MNS accounts. */
@Service
class MnsAccountService {

    private static final String LOGGING_BUCKET = "LoggingBucket";
    private static final String TRACE_ENABLED = "TraceEnabled";

    private final AccountAttributesService accounts;
    private final ClockRegistry clocks;

    MnsAccountService(AccountAttributesService accounts, ClockRegistry clocks) {
        this.accounts = accounts;
        this.clocks = clocks;
    }

    /** Changes the attributes that are present. */
    void setAttributes(Account account, AccountAttributes attributes) {
        accounts.change(account, XmlBinder.texts(attributes));
    }

    /** Always includes the logging bucket, without which the Python client fails. */
    AccountAttributes getAttributes(Account account) {
        Map<String, String> stored = accounts.attributes(account);
        String trace = stored.get(TRACE_ENABLED);
        return new AccountAttributes(
                stored.getOrDefault(LOGGING_BUCKET, ""), trace == null ? null : Integer.valueOf(trace));
    }

    /** There is nothing to activate, so this only returns an order ID, which is the current time. */
    OpenServiceResponse openService(Account account) {
        return new OpenServiceResponse(clocks.now(account.id()));
    }
}
