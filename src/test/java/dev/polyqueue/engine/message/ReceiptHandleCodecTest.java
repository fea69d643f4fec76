package dev.polyqueue.engine.message;

import static org.assertj.core.api.Assertions.assertThat;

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
    void aHandleFromAServerWithAnotherSecretIsRejected() {
        ReceiptHandleCodec other = new ReceiptHandleCodec(() -> new byte[] {1});

        assertThat(codec.decode(other.encode(RECEIPT))).isEmpty();
    }
}
