package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class TimeArgumentTest {

    private static final Instant NOW = Instant.parse("2027-01-08T23:30:00Z");
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static Instant resolve(String text) {
        return new TimeArgument.Converter().convert(text).resolve(NOW, BERLIN, -1);
    }

    @ParameterizedTest
    @CsvSource({
        "now, 2027-01-08T23:30:00Z",
        "90s, 2027-01-08T23:28:30Z",
        "1h30m, 2027-01-08T22:00:00Z",
        "7d, 2027-01-01T23:30:00Z",
        "1d12h, 2027-01-07T11:30:00Z",
        "2027-01-05, 2027-01-04T23:00:00Z",
        "2027-07-05T09:00, 2027-07-05T07:00:00Z",
        "2027-01-05 09:00:01.5, 2027-01-05T08:00:01.5Z",
        "2027-01-05T09:00Z, 2027-01-05T09:00:00Z",
        "2027-01-05T09:00:00-0500, 2027-01-05T14:00:00Z",
        "2027-01-05 09:00:00 Asia/Shanghai, 2027-01-05T01:00:00Z",
        "2027-10-31T02:30+01:00, 2027-10-31T01:30:00Z",
        "00:15, 2027-01-08T23:15:00Z",
        "00:15 UTC, 2027-01-08T00:15:00Z"
    })
    void aTimeIsRelativeOrInItsOwnZoneOrInTheUsers(String text, Instant expected) {
        assertThat(resolve(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "24", "-1h", "1y", "UTC", "2027-02-30", "25:00", "2027-01-05T", "09:00 Mars", "5m1h"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> resolve(text)).isInstanceOf(TypeConversionException.class);
    }

    @ParameterizedTest
    @CsvSource({"2027-03-28T02:30, does not exist", "2027-10-31T02:30, occurs twice"})
    void aTimeWhileTheClocksChangeIsNotGuessed(String text, String reason) {
        assertThatThrownBy(() -> resolve(text)).hasMessageContainingAll(reason, "Europe/Berlin", "Add an offset");
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-09, 00:15",
        "2027-01-08T09:00Z, 23:15Z",
        "00:05, 00:15",
        "3d, 00:15",
        "2027-01-05T09:00, 15m",
        "2027-01-05T09:00, 2027-01-09T00:15"
    })
    void anEndNeedsNoDateUnlessTheStartNamesAnotherDay(String since, String until) {
        FilterOptions filters = new FilterOptions();
        filters.zone.given = BERLIN;
        filters.since = new TimeArgument.Converter().convert(since);
        filters.until = new TimeArgument.Converter().convert(until);

        assertThat(filters.resolve(() -> NOW, Map.of()).parameters()).containsEntry("until", "2027-01-08T23:15:00Z");
    }

    @ParameterizedTest
    @CsvSource({"Z, 2027-01-08 23:30:00 UTC", "Europe/Berlin, 2027-01-09 00:30:00 Europe/Berlin"})
    void aPrintedTimeNamesItsZoneAndCanBeReadAgain(ZoneId given, String printed) {
        ZoneOption zone = new ZoneOption();
        zone.given = given;

        assertThat(zone.text(NOW.plusMillis(7))).isEqualTo(printed);
        assertThat(resolve(printed)).isEqualTo(NOW);
    }

    @ParameterizedTest
    @CsvSource({"PT-1S, 0s", "PT59S, 59s", "PT61S, 1m 1s", "PT3H5M9S, 3h 5m", "PT49H, 2d 1h"})
    void anAgeHasAtMostTwoUnits(Duration age, String text) {
        assertThat(Words.age(age)).isEqualTo(text);
    }
}
