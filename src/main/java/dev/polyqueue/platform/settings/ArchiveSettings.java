package dev.polyqueue.platform.settings;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

/**
 * The settings {@code polyqueue.archive.*}.
 *
 * @param period how long queues without their own {@code archive} keep deleted and expired messages, such as
 *     {@code 7d}. By default, they keep none
 * @param maxSize the size limit for all archives together. Beyond it, the largest lose their oldest messages
 */
@ConfigurationProperties("polyqueue.archive")
public record ArchiveSettings(
        @DefaultValue("0s")
        @DurationUnit(ChronoUnit.SECONDS)
        @DurationMin(message = "must not be negative")
        @DurationMax(days = ArchiveSettings.MAX_DAYS, message = "must be at most " + ArchiveSettings.MAX_DAYS + "d")
        Duration period,

        @DefaultValue("10GB") DataSize maxSize) {

    /** The longest period, also for a single queue. */
    public static final int MAX_DAYS = 3_650;

    /** @throws InvalidSettingException if the size is so small that its unit was probably forgotten */
    public ArchiveSettings {
        if (maxSize.toMegabytes() < 1) {
            throw new InvalidSettingException("polyqueue.archive.max-size must be at least 1MB");
        }
    }
}
