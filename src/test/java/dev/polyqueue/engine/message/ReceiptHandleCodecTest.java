package dev.polyqueue.engine.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.ReceiptHandleCodec.Content;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ReceiptHandleCodecTest {

    private static final Receipt RECEIPT = new Receipt(1, 2, 3, 4, 5, 6, 7, 8, "group");

    private final ReceiptHandleCodec codec = new ReceiptHandleCodec(() -> new byte[16]);

    @Test
    void aHandleInWhichAnyByteWasChangedIsRejected() {
        String handle = codec.encodeHex(RECEIPT);
        assertThat(codec.decodeHex(handle)).contains(RECEIPT);

        for (int i = 0; i < handle.length() / 2; i++) {
            byte[] changed = HexFormat.of().parseHex(handle);
            changed[i] ^= 1;

            assertThat(codec.decodeHex(HexFormat.of().formatHex(changed)))
                    .as("byte %d", i)
                    .isEmpty();
        }
    }

    @Test
    void aHandleWithoutANoteKeepsTheFormatOfEarlierReleases() {
        assertThat(codec.encodeHex(RECEIPT))
                .isEqualTo(
                        "0000000000000001000000020000000300000000000000040000000000000005000000060000000000000007000000000000000867726f757030ef211b78483a055949bbed");
    }

    @Test
    void aNoteLeavesTheReceiptUnchanged() {
        byte[] note = new byte[255];
        note[254] = 1;

        Content content = codec.decodeWithNote(codec.encode(RECEIPT, note)).orElseThrow();

        assertThat(content.receipt()).isEqualTo(RECEIPT);
        assertThat(content.note()).isEqualTo(note);
    }

    @Test
    void aHandleFromAServerWithAnotherSecretIsRejected() {
        ReceiptHandleCodec other = new ReceiptHandleCodec(() -> new byte[] {1});

        assertThat(codec.decode(other.encode(RECEIPT))).isEmpty();
    }
}
