package dev.polyqueue.api.aws;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.platform.AccountWarningLog;
import org.apache.commons.lang3.StringUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Decides about the few mistakes that other emulators accept and AWS does not, by {@code polyqueue.aws.lenient}. The
 * error of a refusal must be that of AWS, so only a warning can name the setting.
 */
@Component
public class Leniency {

    private static final Logger log = LoggerFactory.getLogger(Leniency.class);

    private static final int MAX_MISTAKE_CHARS = 500;

    private record Warning(String account, String mistake) {}

    private final boolean lenient;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    Leniency(AwsSettings settings, AccountWarningLog warnings) {
        this.lenient = settings.lenient();
        this.warnings = warnings;
    }

    /**
     * Whether to let a mistake pass. Either way, logs a warning the first time that the caller's account makes it.
     *
     * @param mistake a sentence without a full stop; it may quote the request
     */
    public boolean tolerates(AwsCaller caller, String mistake) {
        String text = StringUtils.abbreviate(mistake, MAX_MISTAKE_CHARS).replaceAll("[^ -~]", "?");
        String warning = text
                + (lenient
                        ? ". AWS is likely to reject this. Polyqueue accepts it because polyqueue.aws.lenient is on"
                        : ". To accept this, as other emulators do, set polyqueue.aws.lenient"
                                + " (POLYQUEUE_AWS_LENIENT=true)");
        warnings.add(caller.account(), warning);
        if (logLimiter.tryAcquire(new Warning(caller.account(), text))) {
            log.warn(warning);
        }
        return lenient;
    }
}
