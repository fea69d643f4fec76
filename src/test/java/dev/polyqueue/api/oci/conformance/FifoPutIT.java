package dev.polyqueue.api.oci.conformance;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Puts to a FIFO queue, and their deduplication. */
@Contract(value = "3.8", evidence = Evidence.ASSUMED)
class FifoPutIT {

    private static final String VALID = "{'content':'x','messageDeduplicationId':'1','metadata':{'channelId':'a'}}";

    @ParameterizedTest
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'content':'y','messageDeduplicationId':'2'}                              | metadata.channelId
            {'content':'y','messageDeduplicationId':'2','metadata':{}}                | metadata.channelId
            {'content':'y','messageDeduplicationId':'2','metadata':{'channelId':'b'}} | the same channelId
            {'content':'y','metadata':{'channelId':'a'}}                              | needs a messageDeduplicationId
            {'content':'y','messageDeduplicationId':'','metadata':{'channelId':'a'}}  | needs a messageDeduplicationId
            {'content':'y','messageDeduplicationId':2,'metadata':{'channelId':'a'}}   | must be a string
            """)
    void everyEntryNeedsTheSameChannelAndADeduplicationId(String entry, String advice) {
        FifoQueue queue = FifoQueue.create();

        FifoSettingsIT.assertInvalid(queue.putEntries(VALID, entry), advice);

        assertThat(queue.get()).isEmpty();
        assertThat(duplicates(queue.putEntries(VALID).at("/messages"))).containsExactly(false);
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void aDuplicateSucceedsWithTheOriginalsIdAndNumberEvenWithinOneRequest() {
        FifoQueue queue = FifoQueue.create();
        JsonNode first = queue.put("a", "1", "2", "1");
        queue.pass(10);
        JsonNode second = queue.put("a", "3", "2", "2");

        assertThat(duplicates(first)).containsExactly(false, false, true);
        assertThat(duplicates(second)).containsExactly(false, true, true);
        for (String field : List.of("id", "sequenceNumber", "expireAfter")) {
            assertThat(first.get(2).get(field)).isEqualTo(first.get(0).get(field));
            assertThat(List.of(second.get(1).get(field), second.get(2).get(field)))
                    .containsOnly(first.get(1).get(field));
        }
        List<Received> messages = queue.get();
        assertThat(contents(messages)).containsExactly("1", "2", "3");
        assertThat(messages.get(1).id()).isEqualTo(first.at("/1/id").longValue());
        assertThat(messages.get(1).sequence())
                .isEqualTo(first.at("/1/sequenceNumber").longValue());
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void oneIdInTwoChannelsOrQueuesMeansTwoMessages() {
        FifoQueue queue = FifoQueue.create();
        queue.put("a", "1");

        assertThat(duplicates(queue.put("b", "1"))).containsExactly(false);
        assertThat(duplicates(FifoQueue.create().put("a", "1"))).containsExactly(false);
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void theContentCanStandInForAMissingIdAndAnIdWins() {
        FifoQueue queue = FifoQueue.create("'fifoConfig':{'isContentBasedDedupEnabled':'TRUE'}");

        Answer answer = queue.putEntries(
                "{'content':'x','metadata':{'channelId':'a'}}",
                "{'content':'x','metadata':{'channelId':'a','customProperties':{'other':'attributes'}}}",
                "{'content':'y','metadata':{'channelId':'a'}}",
                VALID,
                VALID.replace("'x'", "'z'"));

        assertThat(duplicates(answer.at("/messages"))).containsExactly(false, true, false, false, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 300, 604_800})
    void theWindowOutlivesTheMessageAndADuplicateDoesNotRestartIt(int seconds) {
        FifoQueue queue = FifoQueue.create("'fifoConfig':{'deduplicationWindowSeconds':" + seconds + "}");
        queue.put("a", "1");
        queue.delete(queue.get().get(0));

        queue.pass(seconds - 1);
        assertThat(duplicates(queue.put("a", "1"))).containsExactly(true);
        queue.pass(1);
        assertThat(duplicates(queue.put("a", "1", "1"))).containsExactly(false, true);
    }

    @Test
    void sequenceNumbersRiseAndStayBelow2ToThe53rd() {
        FifoQueue queue = FifoQueue.create("'fifoConfig':{'deduplicationWindowSeconds':1}");
        String[] twenty = IntStream.range(0, 20).mapToObj(String::valueOf).toArray(String[]::new);
        List<Long> numbers = new ArrayList<>();

        for (int round = 0; round < 3; round++) {
            queue.put("a", twenty)
                    .forEach(result -> numbers.add(result.get("sequenceNumber").longValue()));
            queue.get().forEach(queue::delete);
            queue.pass(60);
        }

        assertThat(numbers)
                .hasSize(60)
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(each -> each > 0 && each < 1L << 53);
    }

    @Test
    void anIdMayBeLongAndHaveAnyCharacters() {
        FifoQueue queue = FifoQueue.create();
        String id = IntStream.range(0, 5_000).mapToObj(Character::toString).reduce("", String::concat);

        assertThat(duplicates(queue.put("a", id, id + "x", id))).containsExactly(false, false, true);
    }

    @Test
    void largeMessagesNeedTheCapabilityAndAResponseStaysWithin2Megabytes() {
        String large = "x".repeat(400_000);
        FifoSettingsIT.assertInvalid(FifoQueue.create().putEntries(VALID.replace("'x'", "'" + large + "'")), "size");
        FifoQueue queue = FifoQueue.create("'capabilities':[{'type':'LARGE_MESSAGES'}]");
        for (int i = 0; i < 7; i++) {
            queue.putEntries(VALID.replace("'1'", "'" + i + "'").replace("'x'", "'" + i + large + "'"))
                    .ok();
        }

        List<Received> first = queue.get();
        assertThat(first).extracting(message -> message.content().charAt(0)).containsExactly('0', '1', '2', '3', '4');
        first.forEach(queue::delete);
        assertThat(queue.get("a")).extracting(Received::deliveryCount).containsExactly(1, 1);
    }

    static List<Boolean> duplicates(JsonNode results) {
        return results.valueStream()
                .map(result -> result.get("isDeduplicated").booleanValue())
                .toList();
    }
}
